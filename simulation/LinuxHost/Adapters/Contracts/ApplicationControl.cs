namespace SimGraph.Hosting.Contracts;

/// <summary>Controls a web application that has no tests.</summary>
internal sealed record ApplicationControl
{
    public required Action Start { get; init; }

    public required Action Stop { get; init; }

    public required Func<bool> HasStopped { get; init; }

    /// <summary>Sends a request as a local client.</summary>
    public required Func<WebMessage, Task<ApplicationResponse>> Send { get; init; }

    /// <summary>Returns a JSON array of <c>RouteShape</c>.</summary>
    public required Func<string> DescribeRoutes { get; init; }

    public required Func<KeyValuePair<string, string?>[]> Settings { get; init; }

    /// <summary>Lists the keys that the application has read without getting a value, the latest first.</summary>
    public required Func<string[]> MissingSettings { get; init; }

    /// <summary>Receives whether the start has succeeded; see <c>HttpReport.SuspectSettings</c>.</summary>
    public required Func<bool, string[]> SuspectSettings { get; init; }

    public required Func<bool> HasCachedEntries { get; init; }

    public required Action ClearCaches { get; init; }

    /// <summary>Receives a <c>DbConnection</c> that is about to be opened.</summary>
    public required Action<object> OnOpening { get; init; }
}

/// <summary>An HTTP response as its client sees it. Each header has the form "name:value".</summary>
internal sealed record ApplicationResponse(int Status, string[] Headers, byte[] Body);
