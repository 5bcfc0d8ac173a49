using System.Reflection;
using SimGraph.Simulation.Kernel;
using Step = System.Func<object, System.Threading.CancellationToken, System.Threading.Tasks.Task>;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>The methods that start, run and stop a user's object. Those that the test does not give are found by name.</summary>
/// <param name="Start">Returns when the object has started.</param>
/// <param name="Run">Runs until the object is stopped, or its token is cancelled.</param>
/// <param name="Stop">Returns when the object has stopped.</param>
/// <param name="Disposal">Follows the stop. Null if it is the stop.</param>
internal sealed record Lifecycle(LifecycleStep? Start, LifecycleStep? Run, LifecycleStep? Stop, LifecycleStep? Disposal)
{
    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly string[] StartNames = ["StartAsync", "Start"];

    /// <exception cref="ArgumentException">The type has a method of such a name that needs arguments.</exception>
    public static Lifecycle Of(Type type, Step? start = null, Step? run = null, Step? stop = null)
    {
        // A class with all three methods offers RunAsync as a shorthand for the other two, as a host does.
        (bool hasStart, bool hasStop) = (Named(type, StartNames).Any(), Named(type, StopPolicy.StopNames).Any());
        bool hasPair = (start is not null || hasStart) && (stop is not null || hasStop);
        bool isRunAlone = run is not null && hasStart && hasStop;
        LifecycleStep? starting = Given("Start", start) ?? (isRunAlone ? null : Find(type, "Start", StartNames));
        LifecycleStep? running = Given("Run", run) ?? (hasPair ? null : Callable(type, "RunAsync"));
        LifecycleStep? stopping = Given("Stop", stop) ?? (isRunAlone ? null : Find(type, "Stop", StopPolicy.StopNames));
        LifecycleStep? disposal = DisposalOf(type);
        return running is null && stopping is null ? new(starting, null, disposal, null) : new(starting, running, stopping, disposal);
    }

    public static LifecycleStep? DisposalOf(Type type) => Callable(type, "DisposeAsync", "Dispose");

    public static bool IsHost(object instance) => instance.GetType().GetInterface("Microsoft.Extensions.Hosting.IHost") is not null;

    /// <summary>The task of a <c>BackgroundService</c>, whose failure ends its host. Null for other objects.</summary>
#pragma warning disable VSTHRD200 // It returns a task of the object, and starts none.
    public static Task? FindBackgroundWork(object instance) =>
        instance.GetType().GetProperty("ExecuteTask")?.GetValue(instance) as Task;
#pragma warning restore VSTHRD200

    public override string ToString() =>
        string.Join(", ", new[] { Start, Run, Stop, Disposal }.OfType<LifecycleStep>().Select(static step => step.Name));

    private static LifecycleStep? Given(string option, Step? step) =>
        step is null ? null : new(option, step, CanWait: true) { HasToken = true };

    // To skip such a method would test an object that was never started.
    private static LifecycleStep? Find(Type type, string option, params string[] names) => Callable(type, names)
        ?? (Named(type, names).FirstOrDefault() is { } method
            ? throw new ArgumentException($"{type.Name}.{method.Name} needs arguments: call it in the option {option}") : null);

    private static LifecycleStep? Callable(Type type, params string[] names) => Named(type, names)
        .Where(static method => !method.ContainsGenericParameters)
        .Where(static method => method.GetParameters().All(static one => IsToken(one) || one.IsOptional))
        .Select(static method => new LifecycleStep(
            method.Name, (instance, token) => InvokeAsync(method, instance, token), method.ReturnType != typeof(void))
        {
            HasToken = method.GetParameters().Any(IsToken),
        })
        .FirstOrDefault();

    private static IEnumerable<MethodInfo> Named(Type type, params string[] names) =>
        from name in names
        from owner in type.GetInterfaces().Prepend(type)
        from method in owner.GetMethods(Members).OrderByDescending(static method => method.GetParameters().Any(IsToken))
        where method.Name == name && (method.IsPublic || method.IsAssembly)
        select method;

    private static bool IsToken(ParameterInfo parameter) => parameter.ParameterType == typeof(CancellationToken);

    private static Task InvokeAsync(MethodInfo method, object instance, CancellationToken token)
    {
        object[] arguments = [.. method.GetParameters().Select(parameter => IsToken(parameter) ? token : Type.Missing)];
        object? result = method.Invoke(instance, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);

        // Every kind of ValueTask has AsTask.
        return result as Task ?? result?.GetType().GetMethod(nameof(ValueTask.AsTask))?.Invoke(result, null) as Task ?? Task.CompletedTask;
    }
}
