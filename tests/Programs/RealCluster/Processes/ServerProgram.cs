using System.Diagnostics;

namespace SimGraph.RealCluster.Processes;

/// <summary>The executable of <c>system/Server</c>, as a user starts it.</summary>
internal static class ServerProgram
{
    /// <summary>A start of it whose output is read.</summary>
    public static ProcessStartInfo Describe(IEnumerable<string> arguments) =>
        new(
            Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
            ["exec", Path.Combine(AppContext.BaseDirectory, "simgraph-server.dll"), .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

    /// <summary>Runs it until it ends by itself, and checks the exit code and a part of what it says.</summary>
    /// <exception cref="ClusterFailureException">It does not end in time, or not in that way.</exception>
    public static async Task RunAsync(
        IReadOnlyList<string> arguments, int exitCode, string says, TimeSpan limit, CancellationToken cancellationToken)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        late.CancelAfter(limit);
        using Process process = Process.Start(Describe(arguments))!;
        string command = $"simgraph-server {string.Join(' ', arguments)}";
        try
        {
            Task<string> errors = process.StandardError.ReadToEndAsync(late.Token);
            string said = await process.StandardOutput.ReadToEndAsync(late.Token) + await errors;
            await process.WaitForExitAsync(late.Token);
            if (process.ExitCode != exitCode || !said.Contains(says, StringComparison.Ordinal))
            {
                throw new ClusterFailureException(
                    $"'{command}' ended with exit code {process.ExitCode}, not {exitCode} and '{says}':\n{said}");
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ClusterFailureException($"'{command}' did not end within {limit}");
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill();
                await process.WaitForExitAsync(CancellationToken.None);
            }
        }
    }
}
