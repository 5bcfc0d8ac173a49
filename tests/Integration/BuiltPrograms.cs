using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Tests;

/// <summary>Locates the programs that are built with these tests, each in its own output folder.</summary>
internal static class BuiltPrograms
{
    public static string Configuration => RepositoryFiles.Configuration;

    /// <summary>The folder of <see cref="Hosted"/> as that program sees it.</summary>
    public static string FolderInRun => $"/app/tests/Programs/HostedPrograms/bin/{Configuration}/net11.0";

    public static string Hosted { get; } = Of("tests/Programs/HostedPrograms", "SimGraph.HostedPrograms");

    /// <summary><see cref="Hosted"/> as a word of <c>NAME=PROGRAM ARGUMENT...</c>.</summary>
    public static string QuotedHosted => HostedCommandText.Quote(Hosted);

    public static string Sample(string name) => Of($"simulation/samples/{name}", name);

    public static string Of(string project, string assembly) => RepositoryFiles.OutputOf(project, assembly);
}
