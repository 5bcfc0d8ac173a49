namespace SimGraph.Soak.Tools.CodeCoverage;

/// <summary>Instructions that run one after the other: a method's start, or one side of a branch.</summary>
/// <param name="File">From the folder <c>system</c>.</param>
/// <param name="Method">As in the source, also for its lambdas and state machines.</param>
/// <param name="Line">Of its statement.</param>
internal sealed record CodeBlock(string File, string Method, int Line)
{
    public bool IsReached { get; init; }

    /// <summary>The first two folders of the file.</summary>
    public string Component => string.Join('/', File.Split('/').SkipLast(1).Take(2));

    public string MethodId => $"{File}:{Method}";
}
