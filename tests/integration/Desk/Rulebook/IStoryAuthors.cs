namespace NetworkBackend.Tests.Desk.Rulebook;

/// <summary>What a centre and its partner do in the story, at the desk or with programs.</summary>
internal interface IStoryAuthors : IDisposable
{
    /// <summary>The partner stands behind it. Returns its id.</summary>
    Task<string> PublishJointNews(string title, string text);

    Task CorrectNews(string id, string title, string text);

    /// <summary>Three Thursdays from 19 March 2099, 18 to 20, in the house, with the partner. Returns its id.</summary>
    Task<string> OpenCourse(string title);

    Task CloseAndCancel(string day, string course, string reason);

    Task ReopenAndRestore(string day, string course);

    /// <summary>Both centres sign it, and its file is made. Returns the consultation's id.</summary>
    Task<string> FinishResponse(string title, string text);

    Task MarkResponseAsSent(string id);
}
