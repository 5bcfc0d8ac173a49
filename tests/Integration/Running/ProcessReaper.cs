using System.Diagnostics;
using SimGraph.Tests.Running;
using Xunit;

[assembly: AssemblyFixture(typeof(ProcessReaper))]

namespace SimGraph.Tests.Running;

/// <summary>
/// Kills all descendants of this process when it ends, even by SIGKILL. Descendants inherit an environment variable with a unique name,
/// so daemons and the children of product code are found too. A detached shell waits for the end of a pipe that only this process holds,
/// and then kills the processes that have the variable. It needs setsid and the /proc of Linux.
/// </summary>
public sealed class ProcessReaper : IAsyncDisposable
{
    // A process can fork between a search and the kill, and has no environment for a moment during exec. So the script ends only after
    // two consecutive searches without a result. The number of searches is bounded, because the kernel can delay a kill.
    private const string Script = """
        read -r _
        empty=0
        for search in $(seq 100); do
            found=$(grep -lszxF "$1=1" /proc/[0-9]*/environ | cut -d/ -f3)
            if [ -n "$found" ]; then empty=0; kill -KILL $found 2>/dev/null; else empty=$((empty + 1)); fi
            [ "$empty" -lt 2 ] || break
            sleep 0.05
        done
        """;

    private readonly Process? _shell;

    public ProcessReaper()
    {
        if (!OperatingSystem.IsLinux() || InstalledPrograms.Find("setsid") is null)
        {
            return;
        }

        string variable = $"TEST_RUN_{Guid.NewGuid():N}";

        // In its own session and with another parent, the shell survives a kill of this process's group or tree.
        _shell = Process.Start(new ProcessStartInfo("setsid", ["--fork", "sh", "-c", Script, "process-reaper", variable])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
        Environment.SetEnvironmentVariable(variable, "1");
    }

    /// <summary>Kills the remaining descendants, and waits until they are gone.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_shell is null)
        {
            return;
        }

        _shell.StandardInput.Close();
        await _shell.StandardOutput.ReadToEndAsync();
        _shell.Dispose();
    }
}
