using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>The results and the exceptions of a program's calls.</summary>
/// <param name="folder">An empty folder for its files.</param>
internal sealed class Transcript(string folder)
{
    public List<string> Lines { get; } = [];

    public string PathOf(string name) => Path.Join(folder, name);

    public void Note(object? result, [CallerLineNumber] int line = 0) => Lines.Add($"line {line}: {result}");

    public void Try(Action call, [CallerLineNumber] int line = 0) => Note(Describe(Record.Exception(call)), line);

    public async Task TryAsync(Func<Task> call, [CallerLineNumber] int line = 0) => Note(Describe(await Record.ExceptionAsync(call)), line);

    private static string Describe(Exception? failure) => failure is null ? "nothing"
        : $"{failure.GetType().Name} {(failure as SocketException)?.SocketErrorCode} caused by {Describe(failure.InnerException)}";
}
