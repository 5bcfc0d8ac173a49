using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Simulation.Stops.Components;

namespace SimGraph.Simulation.Testing;

/// <summary>
/// Checks in any test framework that no task, timer, connection or file outlives the stop of a component, that the stop returns in time,
/// and that pending calls end. FsCheck generates the moment, the callers and a fault, and shrinks a failing plan. The environment variables
/// of <see cref="SimulationTest"/> repeat a plan, or run more of them.
/// </summary>
public static class StopTest
{
    /// <summary>Tests an object with <c>StartAsync</c> and <c>StopAsync</c>, with <c>RunAsync</c>, or with <c>DisposeAsync</c>.</summary>
    /// <typeparam name="T">The type of the component.</typeparam>
    /// <param name="create">Creates the component on a simulated machine. Called once per plan, on several threads.</param>
    /// <param name="options">The calls, the peers, and methods with other names; null for none.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A plan failed, or no call succeeded.</exception>
    /// <exception cref="ArgumentException">An option is invalid, or nothing stops the component.</exception>
    [TestEntryPoint]
    public static void Run<T>(Func<IPlatform, T> create, StopTestOptions<T>? options = null, [CallerMemberName] string test = "")
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(create);
        Check(platform => Task.FromResult(create(platform)), create, options, test);
    }

    /// <summary>Tests an object that an asynchronous method creates, such as <c>OpenAsync</c>.</summary>
    /// <inheritdoc cref="Run{T}(Func{IPlatform, T}, StopTestOptions{T}, string)"/>
    [TestEntryPoint]
    [OverloadResolutionPriority(1)]
    public static void Run<T>(Func<IPlatform, Task<T>> create, StopTestOptions<T>? options = null, [CallerMemberName] string test = "")
        where T : notnull
    {
        ArgumentNullException.ThrowIfNull(create);
        Check(create, create, options, test);
    }

    /// <summary>Tests a program: a function that runs until its token is cancelled.</summary>
    /// <param name="program">Runs on a simulated machine. Called once per plan, on several threads.</param>
    /// <param name="options">The clients and the peers; null for none.</param>
    /// <param name="test">Name of the test method: filled in by the compiler.</param>
    /// <exception cref="SimulationFailedException">A plan failed, or no call succeeded.</exception>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    [TestEntryPoint]
    public static void Run(
        Func<IPlatform, CancellationToken, Task> program, StopTestOptions<IPlatform>? options = null, [CallerMemberName] string test = "")
    {
        ArgumentNullException.ThrowIfNull(program);
        if (options?.Run is not null)
        {
            throw new ArgumentException("pass either a program or the option Run, not both", nameof(options));
        }

        Check(Task.FromResult, program, (options ?? new()) with { Run = program }, test);
    }

    private static void Check<T>(Func<IPlatform, Task<T>> create, Delegate ofUser, StopTestOptions<T>? options, string test)
        where T : notnull
    {
        ArgumentException.ThrowIfNullOrEmpty(test);
        options ??= new StopTestOptions<T>();
        var scenario = new UserScenario<T>(test, new UserSubject<T>(create, options, ofUser.Method.Module.Assembly), ofUser);
        SimulationTest.Run(scenario, options: new SimulationTestOptions { Seeds = options.Plans }, test: test);
    }
}
