using System.ComponentModel;
using System.Diagnostics;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration.Processes;

/// <summary>Both ends of a child process that repeats runs. It serves one request, and also ends when its parent does.</summary>
internal static class RepeatingProcess
{
    private const int EventsMax = 200_000;

    private static readonly TimeSpan TimeMax = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan CleanupTimeMax = TimeSpan.FromSeconds(10);

    /// <summary>Starts the process, and returns when it has ended. Any trouble with it is the problem of the reply.</summary>
    public static RepeatReply Ask(ProcessStartInfo start, RepeatRequest request, CancellationToken cancellation)
    {
        (start.RedirectStandardInput, start.RedirectStandardOutput, start.RedirectStandardError) = (true, true, true);

        // These features pay off only in a long process, and so does optimizing a method that is not very hot. The number is hexadecimal.
        start.Environment["DOTNET_TieredPGO"] = start.Environment["DOTNET_gcServer"] = start.Environment["DOTNET_gcConcurrent"] = "0";
        start.Environment["DOTNET_TC_CallCountThreshold"] = "2000";
        try
        {
            using Process process = Process.Start(start)!;
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            using CancellationTokenRegistration kill = limit.Token.Register(() => process.Kill(entireProcessTree: true));
            limit.CancelAfter(TimeMax);
            try
            {
                process.BeginErrorReadLine();
                BinaryLine.Write(process.StandardInput.BaseStream, request.Write);
                return BinaryLine.Read(process.StandardOutput, RepeatReply.Read)
                    ?? new()
                    {
                        Problem = cancellation.IsCancellationRequested ? "the check was interrupted"
                            : limit.IsCancellationRequested ? "the process took too long" : "the process ended without an answer",
                    };
            }
            finally
            {
                if (!process.WaitForExit(CleanupTimeMax))
                {
                    process.Kill(entireProcessTree: true);
                }
            }
        }
        catch (Exception exception) when (exception is Win32Exception or IOException or PlatformNotSupportedException)
        {
            return new() { Problem = $"the process did not start: {exception.Message}" };
        }
    }

    /// <summary>Answers the request on standard input.</summary>
    /// <param name="answer">Finds the scenario, and calls <see cref="Repeat"/>.</param>
    public static void Serve(Func<RepeatRequest, RepeatReply> answer)
    {
        var input = new StreamReader(Console.OpenStandardInput());
        Console.SetOut(TextWriter.Null);
        if (BinaryLine.Read(input, RepeatRequest.Read) is not { } request)
        {
            return;
        }

        void EndWithParent()
        {
            input.ReadToEnd();
            Environment.Exit(1);
        }

        new Thread(EndWithParent) { IsBackground = true }.Start();
        BinaryLine.Write(Console.OpenStandardOutput(), answer(request).Write);
    }

    /// <summary>Repeats the runs up to the first that has another hash.</summary>
    public static RepeatReply Repeat(IScenario scenario, RepeatRequest request)
    {
        foreach ((int position, RunSample run) in request.Runs.Index())
        {
            RunResult result = run.Case.Run(scenario, new ScenarioRequest { Seed = run.Seed, Profile = request.Profile }).Result;
            if (result.Hash != run.Hash)
            {
                // Such a run was cut off at a moment of real time, so its hash says nothing.
                return result.Violation is { Class: ViolationClass.Harness or ViolationClass.Nondeterminism } trouble
                    ? new() { Problem = $"the run ends there with {trouble.Name}" }
                    : new() { Position = position, Hash = result.Hash, Events = EventsOf(scenario, run, request.Profile) };
            }
        }

        return new();
    }

    public static List<(ulong Key, string Text)> EventsOf(IScenario scenario, RunSample run, string profile)
    {
        List<(ulong, string)> events = [];
        run.Case.Run(scenario, new ScenarioRequest
        {
            Seed = run.Seed,
            Profile = profile,
            TraceListener = happened =>
            {
                if (events.Count < EventsMax)
                {
                    string key = FormattableString.Invariant(
                        $"{happened.Step} {happened.At.Ticks} {happened.Machine} {happened.Kind} {happened.First} {happened.Second}");
                    events.Add((StableHash.Of(key), RunComparison.Describe(happened)));
                }
            },
        });
        return events;
    }
}
