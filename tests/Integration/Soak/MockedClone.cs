using System.Diagnostics;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>
/// A small clone with the real launcher, in a path with a space and without git. Its <c>dotnet</c> is a script: a build copies
/// <c>soak/Program.cs</c> to the output and then runs <c>DURING_BUILD</c>, and the tool is that copy, run by the shell.
/// </summary>
internal sealed class MockedClone : IDisposable
{
    private const string Dotnet = """
        #!/bin/sh
        set -e
        case $1 in
            --list-sdks) cat "$0.sdk" ;;
            --version) [ -f global.json ] && grep '^11' "$0.sdk" ;;
            build)
                cat > /dev/null
                mkdir -p soak/bin/Release/net11.0
                cp soak/Program.cs soak/bin/Release/net11.0/simgraph.dll
                echo compiled
                eval "$DURING_BUILD" ;;
            *) exec sh "$@" ;;
        esac
        """;

    private readonly TemporaryFolder _folder = new();

    private string Root => Path.Join(_folder.Path, "a clone");

    public async Task CreateAsync()
    {
        File.Copy(RepositoryFiles.Find("simgraph"), Path.Join(Directory.CreateDirectory(Root).FullName, "launcher"));
        await File.WriteAllTextAsync(Path.Join(Root, "mock"), Dotnet, TestContext.Current.CancellationToken);

        // A file that this process writes may stay open in the child of another test, and cannot be executed meanwhile.
        Assert.Equal((0, "", ""), await RunAsync("""
            mkdir system simulation properties soak tests ../programs
            cp launcher simgraph; cp mock ../programs/dotnet; chmod +x simgraph ../programs/dotnet
            echo 11.0.100 > ../programs/dotnet.sdk
            touch global.json Directory.Build.props tests/Directory.Build.props system/Log.cs
            echo 'echo one' > soak/Program.cs
            """));
    }

    /// <summary>Starts a shell script at the root of the clone.</summary>
    public TestProcess Start(string script)
    {
        var start = new ProcessStartInfo("sh", ["-ec", script]) { WorkingDirectory = Root };
        start.Environment["PATH"] = $"{Path.Join(_folder.Path, "programs")}:{start.Environment["PATH"]}";
        var process = new TestProcess(start);
        process.StandardInput.Close();
        return process;
    }

    public async Task<(int ExitCode, string Out, string Error)> RunAsync(string script)
    {
        using TestProcess process = Start(script);
        return await process.ReadToExitAsync();
    }

    public void Dispose() => _folder.Dispose();
}
