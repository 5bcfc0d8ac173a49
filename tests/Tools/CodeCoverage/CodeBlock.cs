namespace SimGraph.Soak.Tools.CodeCoverage;

/// <summary>A basic block, such as the start of a method or one side of a branch.</summary>
/// <param name="File">The path, relative to the folder <c>system</c>.</param>
/// <param name="Method">The method's name in the source, also for its lambdas and state machines.</param>
/// <param name="Line">The line of the block's statement.</param>
internal sealed record CodeBlock(string File, string Method, int Line)
{
    public bool IsReached { get; init; }

    /// <summary>The first two folders of the file.</summary>
    public string Component => string.Join('/', File.Split('/').SkipLast(1).Take(2));

    public string MethodId => $"{File}:{Method}";
}
