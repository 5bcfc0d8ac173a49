// Makes every fsync of a running process fail with an I/O error. strace attaches to the process and intercepts these system calls; reads,
// writes and the network are unaffected.

using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using SimGraph.RealCluster.Processes;

namespace SimGraph.RealCluster.Faults;

/// <summary>A disk that accepts writes but fails to make them durable, until its server exits.</summary>
internal static class FailingDisk
{
    /// <summary>Returns the server's exit code.</summary>
    /// <param name="node">The node whose disk fails.</param>
    /// <param name="trace">The file that records the failed calls.</param>
    /// <param name="timeout">How long the server may keep running.</param>
    /// <exception cref="ClusterFailureException">The server keeps running, or strace cannot attach to it.</exception>
    public static async Task<int> FailAsync(ServerNode node, string trace, TimeSpan timeout)
    {
        const string Calls = "fsync,fdatasync";
        string process = node.ProcessId.ToString(CultureInfo.InvariantCulture);
        var start = new ProcessStartInfo(
            "strace", ["-f", "-qq", "-p", process, "-o", trace, "-e", $"trace={Calls}", "-e", $"inject={Calls}:error=EIO"])
        {
            RedirectStandardError = true,
        };
        using Process strace = Start(start);
        Task<string> errors = strace.StandardError.ReadToEndAsync();
        try
        {
            int? exitCode = await node.EndAsync(timeout, strace.WaitForExitAsync());
            return exitCode ?? throw new ClusterFailureException(
                strace.HasExited
                    ? $"strace cannot attach to node {node.Number}: {await errors}"
                    : $"node {node.Number} still runs although every fsync has failed for {timeout}:\n{node.LastLines}");
        }
        finally
        {
            if (!strace.HasExited)
            {
                strace.Kill();
            }

            await strace.WaitForExitAsync();
        }
    }

    private static Process Start(ProcessStartInfo start)
    {
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception exception)
        {
            throw new ClusterFailureException($"strace is required to inject disk failures: {exception.Message}");
        }
    }
}
