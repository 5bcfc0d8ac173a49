namespace SimGraph.Tests;

/// <summary>Programs of the checkout that the build of these tests has built to their own folders.</summary>
internal static class BuiltPrograms
{
    public static string Configuration { get; } = new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name;

    public static string Hosted { get; } = Of("tests/Programs/HostedPrograms", "SimGraph.HostedPrograms");

    public static string Sample(string name) => Of($"simulation/samples/{name}", name);

    public static string Of(string project, string assembly) =>
        RepositoryFiles.Find([.. project.Split('/'), "bin", Configuration, "net10.0", $"{assembly}.dll"]);
}
