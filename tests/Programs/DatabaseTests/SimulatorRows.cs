using System.Collections;
using System.Diagnostics;
using System.Reflection;

namespace SimGraph.DatabaseTests;

/// <summary>Calls the simulator's CommittedRows, which works only on a thread of a hosted test. A program cannot reference it.</summary>
internal sealed class SimulatorRows
{
    private readonly object _rows;

    /// <summary>Call it at the beginning of a route, while the simulator's middleware is on the stack.</summary>
    public SimulatorRows()
    {
        Type caller = new StackTrace().GetFrames()
            .Select(static frame => frame.GetMethod()?.Module.Assembly.GetType("SimGraph.Hosting.Guest.Runtime.Processes.Caller"))
            .First(static type => type is not null)!;
        object process = caller.GetProperty("Process")!.GetValue(null)!;
        object execution = ((Delegate)Read(Read(process, "Observer"), "Intercept")!).Target!;
        FieldInfo observed = execution.GetType().GetField("_process", BindingFlags.Instance | BindingFlags.NonPublic)!;
        _rows = Read(observed.GetValue(execution), "Rows")!;
    }

    public void Mark() => Call(nameof(Mark));

    public void MarkAgain() => Call(nameof(MarkAgain));

    public bool Restore() => Call(nameof(Restore)) is true;

    public void Close() => Call(nameof(Close));

    public bool CopyRow(string table, string key, int count) => Call(nameof(CopyRow), table, key, count) is true;

    public bool SetValue(string table, string key, string column, string value) =>
        Call(nameof(SetValue), table, key, column, value) is true;

    public IReadOnlyList<TimeSpan> Lifetimes() => (IReadOnlyList<TimeSpan>)Call(nameof(Lifetimes))!;

    public string[] Gaps() => [.. Items(Read(_rows, nameof(Gaps))).Select(static gap => $"{Read(gap, "Reason")}")];

    public string[] Changes() =>
    [
        .. from row in Items(Call(nameof(Changes)))
           let values = Items(Read(row, "Columns")).Select(static column => $"{Read(column, "Name")}={Read(column, "New")}")
           select $"{Read(row, "Kind")} {Read(row, "Table")} {Read(row, "Key")}: {string.Join(' ', values)}",
    ];

    private static IEnumerable<object> Items(object? list) => ((IEnumerable)list!).Cast<object>();

    private static object? Read(object? owner, string property) => owner!.GetType().GetProperty(property)!.GetValue(owner);

    private object? Call(string method, params object[] arguments) =>
        _rows.GetType().GetMethod(method)!.Invoke(_rows, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
}
