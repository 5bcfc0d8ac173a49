// A child never outlives the call: on an interrupt or a timeout, the entire process tree is killed and awaited. Either also ends
// the wait for a pipe that a detached grandchild keeps open.

using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using CliWrap;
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
        Queue<string> output = [], error = [];
        Command child = Cli.Wrap(command.Program).WithArguments(command.Arguments).WithWorkingDirectory(command.Folder)
            .WithEnvironmentVariables(command.Environment).WithValidation(CommandResultValidation.None)
            .WithStandardOutputPipe(LastLines(output, command.OnOutput)).WithStandardErrorPipe(LastLines(error, observer: null));

        // cmd does not understand the escaped quotes of an argument list. With /s it removes only the outer quotes.
        child = command is { Program: "cmd", Arguments: ["/c", var line] } ? child.WithArguments($"/s /c \"{line}\"") : child;
        using var ending = new CancellationTokenSource();
        int? exitCode = null;
        try
        {
            CommandTask<CommandResult> running = child.ExecuteAsync(ending.Token);
            using var limit = new WorkTimeout(command.Timeout, running.ProcessId, cancellation);
            using CancellationTokenRegistration kill = limit.Token.Register(ending.Cancel);
            exitCode = (await running).ExitCode;
        }
        catch (Win32Exception exception)
        {
            throw new UsageException(
                $"'{command.Program}' does not start: {exception.GetBaseException().Message}; it must be installed and on the PATH");
        }
        catch (OperationCanceledException)
        {
            // The time is up, or the next statement reports the interrupt.
        }

        // Ctrl-C in a terminal also reaches the children, so their result is meaningless.
        cancellation.ThrowIfCancellationRequested();
        return new ChildResult(exitCode ?? -1, TimedOut: exitCode is null, [.. output], [.. error]);
    }

    /// <summary>For a process that the caller talks to while it runs, and ends with <see cref="KillAsync"/>.</summary>
    public static ProcessStartInfo StartInfoOf(ChildCommand command)
    {
        var start = new ProcessStartInfo(command.Program, command.Arguments)
        {
            WorkingDirectory = command.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        };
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
        await process.WaitForExitAsync(limit.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // dotnet, git and simgraph write UTF-8 to a pipe, whatever the code page of the console.
    private static PipeTarget LastLines(Queue<string> lines, Action<string>? observer) => PipeTarget.ToDelegate(
        line =>
        {
            observer?.Invoke(line);
            lines.Enqueue(line);
            if (lines.Count > LinesMax)
            {
                lines.Dequeue();
            }
        },
        Encoding.UTF8);
}
