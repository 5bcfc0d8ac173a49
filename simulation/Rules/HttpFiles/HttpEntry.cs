namespace SimGraph.Rules.HttpFiles;

/// <summary>One request of an <c>.http</c> file, with its variables not yet replaced.</summary>
/// <param name="Line">The number of its request line.</param>
/// <param name="Method">The HTTP method, or <see cref="Run"/>.</param>
/// <param name="Target">The URL, or the path of the file to run.</param>
internal sealed record HttpEntry(int Line, string Method, string Target)
{
    /// <summary>Begins a line that sends all requests of another file.</summary>
    public const string Run = "run";

    /// <summary>The name by which later requests refer to its answer.</summary>
    public string? Name { get; init; }

    /// <summary>The name of the jar that keeps its cookies; null for none.</summary>
    public string? CookieJar { get; init; } = string.Empty;

    /// <summary>Each has the form <c>Name: value</c>.</summary>
    public List<string> Headers { get; } = [];

    public List<string> Body { get; } = [];

    /// <summary>Empty if it has no such header.</summary>
    public string ContentType => new HttpMessage([.. Headers], []).ValuesOf("Content-Type").FirstOrDefault(string.Empty);

    /// <summary>The variables that a script sets before it is sent.</summary>
    public IReadOnlyList<ScriptAssignment> Preparations { get; init; } = [];

    /// <summary>The variables that its response handler sets.</summary>
    public List<ScriptAssignment> Assignments { get; } = [];

    public void AddMissingHeaders(IEnumerable<string> defaults)
    {
        Headers.AddRange([.. defaults.ExceptBy(Headers.Select(NameOf), NameOf, StringComparer.OrdinalIgnoreCase)]);

        static string NameOf(string header) => header.Split(':')[0].Trim();
    }
}
