using System.Text.Json.Serialization;
using SimGraph.Rules.Generation;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>The <c>.http</c> files that serve as the tests of a web project. Its own assembly takes the place of a test assembly.</summary>
internal sealed record HttpSuite
{
    private const string KeptClass = "http";

    /// <summary>The test that searches for requests. It is never listed.</summary>
    public static TestMethod Search => new("search", "requests");

    /// <summary>
    /// The paths of the user's files, from the folder of the project. Each run reads them, because they may have secrets.
    /// </summary>
    public IReadOnlyList<string> Kept { get; init; } = [];

    /// <summary>A recording has their texts, because another build would generate other requests.</summary>
    public IReadOnlyList<GeneratedFile> Generated { get; init; } = [];

    /// <summary>The value of <c>--http-env</c>, if any.</summary>
    public string? Environment { get; init; }

    /// <summary>Whether the application's code may create its tables, and must do that before SimGraph does.</summary>
    public bool CreatesOwnSchema { get; init; }

    /// <summary>The files that a developer would run on a new database, in their order and relative to the project.</summary>
    public IReadOnlyList<string> SqlScripts { get; init; } = [];

    /// <summary>Sentences for the summary, which name all other SQL files of the repository.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> ScriptOmissions { get; init; } = [];

    /// <summary>The keys of missing settings for which SimGraph supplies no value, because the application works without them.</summary>
    public IReadOnlyList<string> WithheldSettings { get; init; } = [];

    /// <summary>Whether the user has named the Compose files. Of those that SimGraph has found, only the servers run.</summary>
    public bool UsesAllServices { get; init; }

    public static bool IsGenerated(TestMethod test) => test.Class == GeneratedFile.TestClass;

    public IEnumerable<TestMethod> Tests() =>
    [
        .. Kept.Select(static path => new TestMethod(KeptClass, path)),
        .. Generated.Select(static file => new TestMethod(GeneratedFile.TestClass, file.Name)),
    ];

    public HttpSuite WithFilesOf(IEnumerable<TestMethod> tests) =>
        this with { Generated = [.. tests.Select(FileOf).OfType<GeneratedFile>()] };

    /// <summary>Returns null for a file of the user.</summary>
    public GeneratedFile? FileOf(TestMethod test) => IsGenerated(test) ? Generated.First(file => file.Name == test.Method) : null;
}
