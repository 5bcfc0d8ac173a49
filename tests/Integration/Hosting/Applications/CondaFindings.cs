using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>Tests with servers from conda-forge. A damaged Valkey must cause no finding, so no other may be installed.</summary>
internal static class CondaFindings
{
    private const string Remedy = "valkey-server does not run on this machine .*libssl.*micromamba create";

    public static async Task ServersAsync(ToolSession tool)
    {
        ToolSession.RequireImages("mysql", "minio");
        tool.Enter("tests/Programs/CondaTests");
        await tool.RunProgramAsync(0, ChildCommand.Dotnet, "build", "--verbosity", "quiet", "--disable-build-servers");

        // The tool finds the environments in the list that micromamba keeps in the home folder.
        tool.Variables["NUGET_PACKAGES"] = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Join(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        tool.Variables["HOME"] = tool.Scratch;
        await InstallAsync(tool, "postgis", "postgresql=18.6", "postgis=3.6.3", "pgvector=0.8.1");
        await InstallAsync(tool, "pgvector", "postgresql=16.14", "pgvector=0.7.4");
        await InstallAsync(tool, "valkey", "valkey-server=9.1.0");

        string[] tests = ["test", "bin/Debug/net11.0/Conda.Tests.dll", "--seeds", "1", "--time", "1h", "--artifacts", tool.Artifacts];
        (await tool.RunAsync(2, tests)).Shows(@"^6 tests, .*: 1 error, 0 warnings\.$");
        string recording = Assert.Single(Directory.GetFiles(tool.Artifacts, "*.simgraph"));
        await tool.AssertReplaysAsync(6, recording);

        // The library may be a hard link into a package cache. Without any file, that of the system would be loaded.
        string library = Path.Join(tool.Scratch, "valkey/lib/libssl.so.3");
        File.Delete(library);
        tool.Write(library, "");
        (await tool.RunAsync(1, "repro", recording, "--no-build", "--no-events")).Shows(Remedy);
        (await tool.RunAsync(7, [.. tests, "--filter", "Valkey"])).Shows(Remedy);
        string compose = Path.Join(tool.Scratch, "compose.yaml");
        tool.Write(compose, "services: { cache: { image: valkey/valkey } }\n");
        (await tool.RunAsync(1, "host", compose)).Shows(Remedy);
    }

    private static Task<ToolReport> InstallAsync(ToolSession tool, string environment, params string[] packages) => tool.RunProgramAsync(
        0,
        [
            InstalledPrograms.Require("micromamba"), "create", "--quiet", "--yes", "--prefix", Path.Join(tool.Scratch, environment),
            "--override-channels", "--channel", "conda-forge", .. packages,
        ]);
}
