namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Runs a part of unsimulated code as the program that has called <see cref="Caller.CaptureProgram"/> on this thread.</summary>
internal sealed class CapturedProgram(Action<Action> run)
{
    public void Run(Action action) => run(action);

    public T Run<T>(Func<T> function)
    {
        T result = default!;
        run(() => result = function());
        return result;
    }
}
