namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// Tests that share one running gateway; xunit looks for this in each test assembly. Those of one collection run one
/// after the other, so there are several.
/// </summary>
[CollectionDefinition("gateway")]
public class GatewayCollection : ICollectionFixture<RunningGateway>;

/// <summary>Tests in which every kind of caller tries everything.</summary>
[CollectionDefinition("walking")]
public class WalkingCollection : ICollectionFixture<RunningGateway>;

/// <summary>Tests of the pages for staff.</summary>
[CollectionDefinition("desk")]
public class DeskCollection : ICollectionFixture<RunningGateway>;

/// <summary>Tests of the public site, and of what it shows.</summary>
[CollectionDefinition("site")]
public class SiteCollection : ICollectionFixture<RunningGateway>;

/// <summary>Tests of what a gateway fetches from other servers.</summary>
[CollectionDefinition("sources")]
public class SourcesCollection : ICollectionFixture<RunningGateway>;

/// <summary>Tests of what a gateway sends to those who follow it.</summary>
[CollectionDefinition("receivers")]
public class ReceiversCollection : ICollectionFixture<RunningGateway>;

/// <summary>Tests that move a gateway's clock far ahead.</summary>
[CollectionDefinition("passing months")]
public class PassingMonthsCollection : ICollectionFixture<Desk.AgeingSessions>;
