using System.Diagnostics;
using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Soak;

[LinuxOnly("it reads /proc")]
public sealed class CpuClockTests
{
    [Fact]
    public void The_time_of_a_child_counts_while_it_runs_and_after_its_end()
    {
        // The subshell computes until it has used 20 ticks. Then each shell reports, and waits for a line.
        const string Script = """
            (while read -r s </proc/self/stat && set -- $s && [ $((${14} + ${15})) -lt 20 ]; do :; done; echo; read -r _); echo; read -r _
            """;
        using Process shell =
            Process.Start(new ProcessStartInfo("/bin/sh", ["-c", Script]) { RedirectStandardInput = true, RedirectStandardOutput = true })!;
        TimeSpan Next()
        {
            shell.StandardOutput.ReadLine();
            TimeSpan used = CpuClock.OfTree(shell.Id);
            shell.StandardInput.WriteLine();
            return used;
        }

        TimeSpan[] times = [Next(), Next()];
        shell.WaitForExit();
        Assert.All(times, static used => Assert.True(used.TotalMilliseconds >= 200, $"{used}"));
    }
}
