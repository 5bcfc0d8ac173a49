namespace SimGraph.Hosting.Model.Suites;

/// <summary>Work that has outlived the stop of its owner.</summary>
/// <param name="Title">Names the work and the stop.</param>
/// <param name="Method">The full name of the stop.</param>
/// <param name="IsError">False if the stop cannot wait, or if the test may be the cause.</param>
internal sealed record StopVerdict(string Title, string Method, bool IsError)
{
    /// <summary>The names of the classes that it is about: that of the owner, and usually that of the work.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    public IReadOnlyList<StopStep> Steps { get; init; } = [];

    /// <summary>The signatures of the leaks of the test, under which a baseline may list it.</summary>
    public IReadOnlyList<string> OtherSignatures { get; init; } = [];
}
