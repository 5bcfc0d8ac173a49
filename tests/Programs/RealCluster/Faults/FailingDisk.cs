// Makes a running process get an I/O error from every fsync. strace attaches to it and answers these system calls in the kernel's
// place; reads, writes and the network go on.

using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using SimGraph.RealCluster.Processes;

namespace SimGraph.RealCluster.Faults;

/// <summary>A disk that accepts writes and fails to make them durable, until the server that uses it has ended.</summary>
internal static class FailingDisk
{
    /// <summary>Returns the exit code with which the server has ended.</summary>
    /// <param name="node">Whose disk fails.</param>
    /// <param name="trace">File that gets the calls that failed.</param>
    /// <param name="limit">How long the server may go on.</param>
    /// <exception cref="ClusterFailureException">The server goes on, or strace cannot attach to it.</exception>
    public static async Task<int> FailAsync(ServerNode node, string trace, TimeSpan limit)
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
            int? exitCode = await node.EndAsync(limit, strace.WaitForExitAsync());
            return exitCode ?? throw new ClusterFailureException(
                strace.HasExited
                    ? $"strace cannot attach to node {node.Number}: {await errors}"
                    : $"node {node.Number} goes on although each fsync has failed for {limit}:\n{node.LastLines}");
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
            throw new ClusterFailureException($"this part needs strace, to let a disk fail: {exception.Message}");
        }
    }
}
