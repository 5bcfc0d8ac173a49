// Code is loaded and compiled once, but each simulated process has its own static fields. The build makes every access to a static field
// ask Find first, and this class calls a static constructor again for each process. The real fields belong to the code outside all runs.
//
// A load context for each boot was rejected: it costs ten times as much, and a scenario could not share its types with its machines.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The static fields of one simulated process, or of one schedule of Coyote.</summary>
internal abstract unsafe class StaticFields
{
    private const int RecentMask = 1023;

    // The class whose static constructor this thread is about to call.
    [ThreadStatic]
    private static nint _calledClass;

    [ThreadStatic]
    private static int _sharedInitializers;

    // The threads of a schedule that has ended run concurrently.
    private readonly ConcurrentDictionary<nint, ClassState?> _classes = new(concurrencyLevel: 1, capacity: 7);
    private StaticCell?[]? _recent;

    /// <summary>Whether this thread runs a static constructor for the real process. It then sees the real fields.</summary>
    public static bool IsInSharedInitializer => _sharedInitializers > 0;

    /// <summary>The calls that the rewritten code of the process has not awaited.</summary>
    public UnawaitedCalls Calls => field ??= new();

    /// <summary>The array that holds the field which was found last.</summary>
    public Array? LatestMemory { get; private set; }

    /// <summary>The fields that the process has used, with their values, in no particular order.</summary>
    public IEnumerable<(FieldInfo Field, object? Value)> All =>
        from state in _classes.Values.OfType<ClassState>()
        from cell in state.Cells.Index()
        where cell.Item is not null
        select (state.Class.Fields[cell.Index], cell.Item.Value?.GetValue(0));

    /// <summary>Runs a static constructor, or reads a field, for the real process.</summary>
    public static void RunShared(Action action)
    {
        _sharedInitializers++;
        try
        {
            action();
        }
        finally
        {
            _sharedInitializers--;
        }
    }

    /// <summary>
    /// Is the first call of each rewritten static constructor. If the runtime has called it in a run, it must fill the real fields. Then
    /// this method calls it again, and returns true.
    /// </summary>
    public static bool Diverts(RuntimeTypeHandle type)
    {
        bool isAsIntended = _calledClass == type.Value || IsInSharedInitializer;
        _calledClass = 0;
        if (!isAsIntended)
        {
            RunShared(() => ((delegate*<void>)Type.GetTypeFromHandle(type)!.TypeInitializer!.MethodHandle.GetFunctionPointer())());
        }

        return !isAsIntended;
    }

    /// <summary>Returns the memory of a field; a null reference if the real field applies.</summary>
    public ref byte Find(RuntimeTypeHandle type, string field, long hash)
    {
        if (IsInSharedInitializer)
        {
            return ref Unsafe.NullRef<byte>();
        }

        nint handle = type.Value;
        ref StaticCell? recent = ref (_recent ??= new StaticCell[RecentMask + 1])[(hash ^ (handle >> 3)) & RecentMask];
        if (recent is not { } cell || cell.Hash != hash || cell.Class != handle)
        {
            cell = CellOf(type, field, hash, out bool isFinal);
            recent = isFinal ? cell : recent;
        }

        LatestMemory = cell.Value;
        return ref cell.Value is null ? ref Unsafe.NullRef<byte>() : ref MemoryMarshal.GetArrayDataReference(cell.Value);
    }

    /// <summary>Reads a field for reflection. Returns false if the real field applies.</summary>
    public bool TryGetValue(FieldInfo field, out object? value)
    {
        Array? cell = Find(field);
        value = cell?.GetValue(0);
        return cell is not null;
    }

    /// <summary>Writes a field for reflection. Returns false if the real field applies.</summary>
    public bool TrySetValue(FieldInfo field, object? value)
    {
        Array? cell = Find(field);
        cell?.SetValue(field.IsInitOnly ? throw new FieldAccessException($"the static field {field.Name} is read-only") : value, 0);
        return cell is not null;
    }

    /// <summary>Runs the static constructor of a class, unless it has begun. Returns false if the real one applies.</summary>
    public bool Initialize(RuntimeTypeHandle type) => !IsInSharedInitializer && StateOf(type) is not null;

    /// <summary>Returns the values of the fields of an assembly's classes, in no particular order.</summary>
    public virtual IEnumerable<object?> ValuesIn(Assembly assembly) =>
        All.Where(one => one.Field.Module.Assembly == assembly).Select(static one => one.Value);

    /// <summary>Returns the user's fields that have changed since their static constructors, in no particular order.</summary>
    public IEnumerable<FieldInfo> FindChanged() =>
        from state in _classes.Values
        where state is { Class.IsOfUser: true }
        from cell in state.Cells.Index()
        where cell.Item is { HasChanged: true }
        select state.Class.Fields[cell.Index];

    /// <summary>Whether <see cref="FindChanged"/> has a field.</summary>
    public bool HasChanged(RuntimeTypeHandle type, string field) => _classes.GetValueOrDefault(type.Value) is { } state
        && state.Class.IndexOf(field) is >= 0 and int index && state.Cells[index] is { HasChanged: true };

    /// <summary>Whether this object has the fields of a class that could have its own.</summary>
    protected virtual bool Owns(Type type) => true;

    /// <summary>Runs a static constructor.</summary>
    protected virtual void Construct(Type type, Action constructor) => constructor();

    /// <summary>Is called at each use of a thread-static field of the user.</summary>
    protected virtual void NoteFieldOfThread(long hash)
    {
    }

    /// <summary>Blocks this thread while another runs the static constructor of a class.</summary>
    protected abstract void WaitFor(Type type, Func<bool> isReady);

    private Array? Find(FieldInfo field) => IsInSharedInitializer || field is not { IsStatic: true, DeclaringType: { } type } ? null
        : CellOf(type.TypeHandle, field.Name, PatchedFiles.HashOf(field.Name), out _).Value;

    private StaticCell CellOf(RuntimeTypeHandle type, string field, long hash, out bool isFinal)
    {
        ClassState? state = StateOf(type);
        if (state?.Class.IndexOf(field) is not (>= 0 and int index))
        {
            isFinal = true;
            return new StaticCell(type.Value, hash, memory: null);
        }

        bool isOfThread = state.Class.IsOfThread[index];
        if (isOfThread && state.Class.IsOfUser)
        {
            NoteFieldOfThread(hash);
        }

        isFinal = state.Initializer is null && !isOfThread;
        StaticCell?[] cells = !isOfThread ? state.Cells
            : state.OfThreads.GetOrAdd(Environment.CurrentManagedThreadId, _ => new StaticCell[state.Cells.Length]);
        if (cells[index] is null)
        {
            cells[index] = new StaticCell(type.Value, hash, state.Class.CreateCell(index));
            (isFinal && state.Class.IsOfUser ? cells[index] : null)?.KeepAsInitial();
        }

        return cells[index]!;
    }

    private ClassState? StateOf(RuntimeTypeHandle type)
    {
        if (!_classes.TryGetValue(type.Value, out ClassState? state))
        {
            Type found = Type.GetTypeFromHandle(type)!;
            StaticClass? own = StaticClass.Of(found) is { } known && Owns(found) ? known : null;
            if (own?.ModuleInitializer is { } first && StateOf(first.TypeHandle) is not null && _classes.ContainsKey(type.Value))
            {
                // The module initializer has used the class.
                return StateOf(type);
            }

            _classes[type.Value] = state = own is null ? null : new ClassState(own);
            if (state is not null)
            {
                Construct(state);
            }
        }
        else if (state?.Initializer is not null && !NeedsThisThread(state))
        {
            state.Waiters.Add(Thread.CurrentThread);
            WaitFor(state.Class.Type, () => state.Initializer is null);
        }

        return state?.Failure is { } failure ? throw failure : state;
    }

    // As in .NET, a thread uses an unfinished class if its constructor runs on that thread, or waits for it.
    private bool NeedsThisThread(ClassState state) => state.Initializer == Thread.CurrentThread || _classes.Values.Any(awaited =>
        awaited is { Initializer: not null } && awaited.Waiters.Contains(state.Initializer!) && NeedsThisThread(awaited));

    private void Construct(ClassState state)
    {
        StaticClass own = state.Class;
        try
        {
            if (own.Constructor != 0)
            {
                Construct(own.Type, () =>
                {
                    _calledClass = own.Type.TypeHandle.Value;
                    ((delegate*<void>)own.Constructor)();
                });
            }
        }
#pragma warning disable CA1031 // As in .NET, each use of the class throws it.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            state.Failure = new TypeInitializationException(own.Type.FullName, exception);
        }

        for (int index = 0; index < own.Fields.Length; index++)
        {
            object?[]? assigned = null;
            RunShared(() => assigned = own.FindAssigned(index));
            (assigned is null ? null : Find(own.Fields[index]))?.SetValue(assigned![0], 0);
        }

        Array.ForEach(own.IsOfUser ? state.Cells : [], static cell => cell?.KeepAsInitial());
        state.Initializer = null;
    }

    private sealed class ClassState(StaticClass own)
    {
        public StaticClass Class => own;

        public StaticCell?[] Cells { get; } = new StaticCell[own.Fields.Length];

        public ConcurrentDictionary<int, StaticCell?[]> OfThreads => field ??= new(concurrencyLevel: 1, capacity: 3);

        /// <summary>The thread that runs the static constructor; null afterwards.</summary>
        public Thread? Initializer { get; set; } = Thread.CurrentThread;

        public List<Thread> Waiters => field ??= [];

        public Exception? Failure { get; set; }
    }
}
