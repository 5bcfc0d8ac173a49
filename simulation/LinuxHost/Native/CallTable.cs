using SimGraph.Posix;

namespace SimGraph.Hosting.Native;

/// <summary>
/// The handlers of system calls. A handler returns the result of its call, a negated errno, <see cref="SystemCall.Real"/> or
/// <see cref="SystemCall.Restart"/>. Names are separated by spaces.
/// </summary>
internal sealed class CallTable
{
    private readonly Func<SystemCall, ValueTask<long>>?[] _general = new Func<SystemCall, ValueTask<long>>?[CallNames.Count];
    private readonly List<(Type File, Func<SystemCall, OpenFile, ValueTask<long>> Handler)>?[] _ofFiles =
        new List<(Type, Func<SystemCall, OpenFile, ValueTask<long>>)>?[CallNames.Count];

    private readonly Dictionary<long, CallSupport> _support = CallSupport.Rows
        .SelectMany(static row => row.Calls, static (row, name) => ((long)CallNames.NumberOf(name), row)).ToDictionary();

    public CallSupport SupportOf(long number) => _support.GetValueOrDefault(number, CallSupport.Newer);

    public bool HasHandler(int number) => _general[number] is not null || _ofFiles[number] is not null;

    public void Add(string names, Func<SystemCall, long> handler) => AddBlocking(names, call => new(handler(call)));

    public void AddBlocking(string names, Func<SystemCall, ValueTask<long>> handler)
    {
        foreach (string name in names.Split(' '))
        {
            int number = CallNames.NumberOf(name);
            _general[number] = _general[number] is null ? handler : throw new InvalidOperationException($"{name} has two handlers");
        }
    }

    public void Add<T>(string names, Func<SystemCall, T, long> handler)
        where T : OpenFile => AddBlocking<T>(names, (call, file) => new(handler(call, file)));

    /// <summary>Handles the calls whose first argument is a descriptor of this type. The most derived type takes precedence.</summary>
    public void AddBlocking<T>(string names, Func<SystemCall, T, ValueTask<long>> handler)
        where T : OpenFile
    {
        foreach (string name in names.Split(' '))
        {
            var handlers = _ofFiles[CallNames.NumberOf(name)] ??= [];
            int general = handlers.FindIndex(static known => known.File.IsAssignableFrom(typeof(T)));
            handlers.Insert(general < 0 ? handlers.Count : general, (typeof(T), (call, file) => handler(call, (T)file)));
        }
    }

    public ValueTask<long> AnswerAsync(SystemCall call)
    {
        if (PathDescriptors.Refuses(call))
        {
            return new(-ErrorNumber.BadDescriptor);
        }

        if (SupportOf(call.Number) is { HasHandlers: false } row)
        {
            return new(row.Level is SupportLevel.Ignored or SupportLevel.Fails ? -row.Error : call.Program.Refuse(call));
        }

        var handlers = _ofFiles[call.Number];
        OpenFile? file = handlers is null ? null : call.Process.Descriptors.Get<OpenFile>((int)call.A);
        for (int i = 0; file is not null && i < handlers!.Count; i++)
        {
            if (handlers[i].File.IsInstanceOfType(file))
            {
                return handlers[i].Handler(call, file);
            }
        }

        return _general[call.Number] is { } general ? general(call)
            : new(handlers is not null && file is null ? -ErrorNumber.BadDescriptor : call.Program.Refuse(call));
    }
}
