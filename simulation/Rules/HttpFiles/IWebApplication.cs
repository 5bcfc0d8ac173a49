namespace SimGraph.Rules.HttpFiles;

/// <summary>The running application, as the sender of requests sees it. Its methods block in virtual time.</summary>
internal interface IWebApplication
{
    DateTimeOffset Now { get; }

    /// <summary>Sends a request, and gives the application a moment for the work that follows.</summary>
    Exchange Send(HttpMessage request);

    /// <summary>Reads an environment variable.</summary>
    string? VariableOf(string name);

    /// <summary>Returns null if there is no such file.</summary>
    /// <param name="path">The path from the folder of the project.</param>
    /// <exception cref="UsageException">The file cannot be read, or is too large.</exception>
    byte[]? ReadFile(string path);
}
