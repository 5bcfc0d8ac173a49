using System.Reflection;
using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Kernel.Exceptions;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>A call that a test makes to a service of its application.</summary>
/// <param name="Service">The service.</param>
/// <param name="Method">The method, as the test names it.</param>
/// <param name="Arguments">The arguments, which the method has not yet seen.</param>
internal sealed record HandlerCall(ResolvedService Service, MethodInfo Method, object?[] Arguments)
{
    /// <summary>The answer of a method without a result.</summary>
    public const string Nothing = "nothing";

    // Like any other flag, this is a refusal if the usual answer lacks it.
    private const string Null = """{"isNull":true}""";

    private bool HasResult => Method.ReturnType.Name is not ("Void" or nameof(Task) or nameof(ValueTask));

    /// <summary>Executes the call on the test's own objects, and blocks until it has ended.</summary>
    public WebAnswer Execute() => Answer(() => ProgramObjects.Invoke(Method, Service.Instance, Arguments));

    /// <summary>Starts a copy in a new scope. Its thread ends with the call or with the process.</summary>
    public Task<WebAnswer> SendCopyAsync(Action enter, CancellationToken cancellation)
    {
        var answer = new TaskCompletionSource<WebAnswer>();
        object?[] copies = Caller.Unsimulated(() => ObjectGraph.Copy(Arguments, NotedGaps.Add));
        object?[] arguments = Array.ConvertAll(copies, argument => argument is CancellationToken ? cancellation : argument);
        new Thread(Run, ObservedProcess.StackBytes) { Name = "handler", IsBackground = true }.Start();
        return answer.Task;

        void Run()
        {
            enter();
            object? scope = null;
            WebAnswer result = Answer(() => ProgramObjects.Invoke(Method, Service.ResolveIn(scope = Service.CreateScope()), arguments));
            _ = Answer(() => ProgramObjects.Call(scope, scope is IAsyncDisposable ? "DisposeAsync" : "Dispose"));
            answer.SetResult(result);
        }
    }

    private WebAnswer Answer(Func<object?> call)
    {
        try
        {
            object? result = Await(call());
            string text = Caller.Unsimulated(() => HasResult ? ObjectGraph.TextOf(result, NotedGaps.Add) ?? Null : Nothing);
            return AnswerOf(RequestOutcome.Returned, text);
        }
#pragma warning disable CA1031 // Any exception is the answer of the handler.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            OwnCode own = Caller.Process!.OwnCode;
            bool isRefusal = Caller.Unsimulated(() => IsRefusal(exception, own));
            return AnswerOf(isRefusal ? RequestOutcome.Refused : RequestOutcome.Threw, exception.GetType().Name);
        }
    }

    public static WebAnswer AnswerOf(int status, string text) =>
        new(status, null, System.Text.Encoding.UTF8.GetBytes(text), IsAnonymous: false, Notes: [], static () => Task.CompletedTask);

    private static object? Await(object? result)
    {
        if ((result as Task ?? (result is ValueType ? ProgramObjects.Call(result, nameof(ValueTask.AsTask)) : null)) is not Task task)
        {
            return result;
        }

        Caller.Process!.WaitUntil(() => task.IsCompleted, "a handler");
#pragma warning disable VSTHRD002 // The task has completed.
        task.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        return Caller.Unsimulated(() => Members.Read(task, "m_result"));
    }

    // Handlers refuse a request by throwing, themselves or through a library for validation.
    private static bool IsRefusal(Exception exception, OwnCode own)
    {
        if (exception.InnerException is not null || Members.Is(exception, "System.Data.Common.DbException"))
        {
            return false;
        }

        bool isOfFramework = exception.GetType().Namespace?.Split('.')[0] is "System" or "Microsoft";
        bool isOfRuntime = Misuse.Is(exception) && exception is not (ArgumentException or KeyNotFoundException);
        return !isOfFramework || (own.Contains(exception.TargetSite) && !isOfRuntime);
    }
}
