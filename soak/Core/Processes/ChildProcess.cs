// A child never outlives the call: on an interrupt or a timeout, the entire process tree is killed and awaited.

using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Soak.Processes;

/// <summary>Runs a program to completion.</summary>
internal static class ChildProcess
{
    /// <summary>Only this many of the last lines of each stream are kept.</summary>
    private const int LinesMax = 500;

    private static readonly TimeSpan KillTimeout = TimeSpan.FromSeconds(10);

    /// <exception cref="UsageException">There is no such program.</exception>
    public static async Task<ChildResult> RunAsync(ChildCommand command, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        using var process = new Process { StartInfo = StartInfoOf(command) };
        var output = new Queue<string>();
        var error = new Queue<string>();
        process.OutputDataReceived += (_, line) => Keep(output, line.Data, command.OnOutput);
        process.ErrorDataReceived += (_, line) => Keep(error, line.Data, observer: null);
        try
        {
            process.Start();
        }
        catch (Win32Exception exception)
        {
            throw new UsageException($"'{command.Program}' does not start: {exception.Message}; it must be installed and on the PATH");
        }

        process.StandardInput.Close();
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        using var ending = new WorkTimeout(command.Timeout, process.Id, cancellation);
        bool timedOut = false;
        try
        {
            await process.WaitForExitAsync(ending.Token);
        }
        catch (OperationCanceledException)
        {
            timedOut = !cancellation.IsCancellationRequested;
            await KillAsync(process);
        }

        // Ctrl-C in a terminal also reaches the children, so their result is meaningless.
        cancellation.ThrowIfCancellationRequested();
        return new ChildResult(process.HasExited ? process.ExitCode : -1, timedOut, Kept(output), Kept(error));
    }

    public static ProcessStartInfo StartInfoOf(ChildCommand command)
    {
        var start = new ProcessStartInfo(command.Program, command.Arguments)
        {
            WorkingDirectory = command.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (OperatingSystem.IsWindows())
        {
            // The default is the console's code page, but dotnet, git and simgraph write UTF-8 to a pipe.
            start.StandardOutputEncoding = start.StandardErrorEncoding = Encoding.UTF8;

            // cmd does not understand the escaped quotes of an argument list. With /s it removes only the outer quotes.
            if (command is { Program: "cmd", Arguments: ["/c", var line] })
            {
                start.ArgumentList.Clear();
                start.Arguments = $"/s /c \"{line}\"";
            }
        }

        foreach ((string name, string? value) in command.Environment)
        {
            if (value is null)
            {
                start.Environment.Remove(name);
            }
            else
            {
                start.Environment[name] = value;
            }
        }

        return start;
    }

    public static async Task KillAsync(Process process)
    {
        process.Kill(entireProcessTree: true);
        using var limit = new CancellationTokenSource(KillTimeout);
        try
        {
            await process.WaitForExitAsync(limit.Token);
        }
        catch (OperationCanceledException)
        {
            // The process was killed but has not exited yet. Waiting longer does not help.
        }
    }

    private static void Keep(Queue<string> lines, string? line, Action<string>? observer)
    {
        if (line is null)
        {
            return;
        }

        observer?.Invoke(line);
        lock (lines)
        {
            lines.Enqueue(line);
            if (lines.Count > LinesMax)
            {
                lines.Dequeue();
            }
        }
    }

    private static string[] Kept(Queue<string> lines)
    {
        lock (lines)
        {
            return [.. lines];
        }
    }
}
