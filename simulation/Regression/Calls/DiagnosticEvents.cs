using System.Diagnostics;

namespace SimGraph.Regression.Calls;

/// <summary>Subscribes to all present and future diagnostic listeners of one name, until the process ends.</summary>
internal static class DiagnosticEvents
{
    public static void Subscribe(string source, Predicate<string> wants, Action<string, object?> handle) =>
        DiagnosticListener.AllListeners.Subscribe(new Observer<DiagnosticListener>(listener =>
        {
            if (listener.Name == source)
            {
                listener.Subscribe(new Observer<KeyValuePair<string, object?>>(one => handle(one.Key, one.Value)), wants);
            }
        }));

    private sealed class Observer<T>(Action<T> next) : IObserver<T>
    {
        public void OnNext(T value) => next(value);

        public void OnError(Exception error)
        {
        }

        public void OnCompleted()
        {
        }
    }
}
