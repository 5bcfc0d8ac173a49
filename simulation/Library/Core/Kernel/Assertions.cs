namespace SimGraph.Simulation.Kernel;

/// <summary>Recognizes the failed assertions of test frameworks and assertion libraries, none of which SimGraph references.</summary>
internal static class Assertions
{
    public static readonly string[] Libraries =
    [
        "Xunit.", "NUnit.Framework.", "Microsoft.VisualStudio.TestTools.", "Microsoft.VisualStudio.TestPlatform.", "TUnit.Core.",
        "TUnit.Engine.", "TUnit.Assertions.", "TUnit.Generated.", "FluentAssertions.", "AwesomeAssertions.", "Shouldly.",
    ];

    public static bool IsFailure(Exception exception) => IsOfLibrary(exception.GetType());

    public static bool IsOfLibrary(Type? type) =>
        Array.Exists(Libraries, library => $"{type}".StartsWith(library, StringComparison.Ordinal));
}
