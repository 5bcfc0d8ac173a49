// A scenario describes its servers while it runs, where files, threads and clocks are simulated, and child processes are refused. So all
// that looks at the real computer happens on a thread that knows nothing of the run, and its result serves all runs of the process.

using System.Collections;
using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using System.Text.Json;
using SimGraph.Hosting.Patching;
using SimGraph.Posix;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Does real work for a scenario of the library. Outside a run, it only calls the work.</summary>
internal static class OutsideRun
{
    public const string CannotRun = "harness.cannot-run";

    private const int KnownMax = 256;

    private static readonly ConcurrentDictionary<string, Lazy<object>> Known = new(StringComparer.Ordinal);
    private static readonly JsonSerializerOptions Keys = new() { IncludeFields = true };

    /// <summary>The run that has this thread, if any.</summary>
    /// <exception cref="UsageException">The run is not intercepted.</exception>
    public static ILibraryRun? Current => PatchedRuntime.Current as ILibraryRun
        ?? (SynchronizationContext.Current is SimulatedTask { Incarnation.World: { IsIntercepted: false } plain }
            && !plain.Options.HostsPrograms
            ? throw Refuse(plain, $"servers in a scenario also need `dotnet add package {PatchedRuntime.Package} --prerelease`") : null);

    /// <summary>Like <see cref="Call"/>, but later runs get the same result or failure for equal inputs and real variables.</summary>
    public static T Once<T>(object inputs, Func<T> work)
        where T : class => Current is null ? Call(work) : Call(() =>
        {
            if (Known.Count >= KnownMax)
            {
                Known.Clear();
            }

            // The rows of a theory may each set a variable, such as one that a Compose file refers to.
            IEnumerable<string> variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
                .Select(static variable => $"{variable.Key}={variable.Value}").Order(StringComparer.Ordinal);
            return (T)Known.GetOrAdd($"{typeof(T)} {JsonSerializer.Serialize((inputs, variables), Keys)}", _ => new(work)).Value;
        });

    /// <summary>Returns the result of the work, which may take any time. A problem of this computer also fails the run.</summary>
    /// <exception cref="PrivateRuntimeException">Outside a run: this platform has no servers.</exception>
    public static T Call<T>(Func<T> work)
    {
        if (Current is not { World: var world })
        {
            HostingPlatform.Current.Require();
            return work();
        }

        (T result, ExceptionDispatchInfo? failure) = (default!, null);
        using (world.Watchdog?.Pause())
        using (new RealScope())
        {
            var thread = new Thread(() =>
            {
                try
                {
                    result = Call(work);
                }
#pragma warning disable CA1031 // The thread of the run throws it again.
                catch (Exception exception)
#pragma warning restore CA1031
                {
                    failure = ExceptionDispatchInfo.Capture(exception);
                }
            })
            { IsBackground = true };
            thread.UnsafeStart();
            thread.Join();
        }

        if (failure?.SourceException is UsageException or PrivateRuntimeException)
        {
            throw Refuse(world, failure.SourceException.Message);
        }

        failure?.Throw();
        return result;
    }

    /// <summary>In a run, a relative path begins at the output folder of the tests, or at the nearest folder above it.</summary>
    public static string FullPathOf(string path) => Current is null ? Path.GetFullPath(path) : Once(path, () =>
    {
        for (string? folder = PatchedRuntime.OutputFolder; folder is not null; folder = Path.GetDirectoryName(folder))
        {
            if (Path.GetFullPath(path, folder) is var full && Path.Exists(full))
            {
                return full;
            }
        }

        throw new UsageException($"there is no {path} in {PatchedRuntime.OutputFolder}, or in a folder above it");
    });

    // The run fails even if the scenario catches the exception.
    private static UsageException Refuse(World world, string problem)
    {
        world.Fail(ViolationClass.Harness, CannotRun, problem);
        return new UsageException(problem);
    }
}
