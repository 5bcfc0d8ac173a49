using System.Diagnostics;

namespace SimGraph.RealCluster.Processes;

/// <summary>The executable of <c>system/Server</c>, as a user starts it.</summary>
internal static class ServerProgram
{
    public static ProcessStartInfo Describe(IEnumerable<string> arguments) =>
        new(
            Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
            ["exec", Path.Combine(AppContext.BaseDirectory, "simgraph-server.dll"), .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

    /// <summary>Runs the server until it exits, and checks its exit code and that its output contains the expected text.</summary>
    /// <exception cref="ClusterFailureException">The server does not exit in time, or its exit code or output is wrong.</exception>
    public static async Task RunAsync(
        IReadOnlyList<string> arguments, int exitCode, string expected, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        late.CancelAfter(timeout);
        using Process process = Process.Start(Describe(arguments))!;
        string command = $"simgraph-server {string.Join(' ', arguments)}";
        try
        {
            Task<string> errors = process.StandardError.ReadToEndAsync(late.Token);
            string output = await process.StandardOutput.ReadToEndAsync(late.Token) + await errors;
            await process.WaitForExitAsync(late.Token);
            if (process.ExitCode != exitCode || !output.Contains(expected, StringComparison.Ordinal))
            {
                throw new ClusterFailureException(
                    $"'{command}' ended with exit code {process.ExitCode}, not {exitCode} and '{expected}':\n{output}");
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new ClusterFailureException($"'{command}' did not end within {timeout}");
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
