namespace NetworkBackend.Tests.Gateway;

/// <summary>Tests that share one running gateway; xunit looks for this in each test assembly.</summary>
[CollectionDefinition("gateway")]
public class GatewayCollection : ICollectionFixture<RunningGateway>;

/// <summary>Tests of what a gateway fetches from other servers.</summary>
[CollectionDefinition("sources")]
public class SourcesCollection : ICollectionFixture<RunningGateway>;
