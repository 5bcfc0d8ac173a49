// Linux frees the memory of a process when it ends, but a simulated one may crash, or leave that to its finalizers. A GC handle that stays
// would even keep its whole run. So a run frees what its programs and their packages have allocated. It does that only at its end, because
// the threads of a crashed process run their finally blocks then.
//
// An object from outside the run may have got such memory, for example a buffer that has grown. So the run first looks through the objects
// that the test has given to it. If they point into any of the blocks, or if that cannot be told, it frees nothing.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The native memory and the GC handles of one run.</summary>
internal sealed unsafe class OwnedMemory
{
    private const string Native = "System.Runtime.InteropServices.NativeMemory", Marshaller = "System.Runtime.InteropServices.Marshal";
    private const int ObjectsMax = 100_000;

    // Any thread may free what a run has allocated, so this table belongs to the real process.
    private static readonly ConcurrentDictionary<nint, (OwnedMemory Owner, Block Block)> Live = [];

    private static readonly bool HasUnseenOwners =
        PatchedRuntime.NamesIn("SimGraph.SharedAssemblies").Count + PatchedRuntime.NamesIn("SimGraph.NativeLibraries").Count > 0;

    private bool _hasAllocated;

    // The size of the latest allocation. The program reports the address just afterwards.
    private nuint _requested;

    /// <summary>Whether native code that outlives the run may have got one of the addresses.</summary>
    public bool IsLent { get; set; }

    /// <summary>The values that the test has assigned to static fields before the run.</summary>
    public List<object?> Shared { get; } = [];

    /// <summary>Is called after the run, outside it.</summary>
    public void Release(Delegate scenario)
    {
        Block[] left = !_hasAllocated ? []
            : [.. Live.Where(one => one.Value.Owner == this && Live.TryRemove(one)).Select(static one => one.Value.Block)];
        if (left is [] || IsLent || MayKnow([scenario, .. Shared], left))
        {
            return;
        }

        foreach ((nint address, _, Allocation kind) in left)
        {
            Free(address, kind);
        }
    }

    [Replaces(PatchedFiles.HookType, "Allocate")]
    private static void Add(nint address, int kind)
    {
        if (address != 0 && !HasUnseenOwners && !StaticFields.IsInSharedInitializer)
        {
            OwnedMemory owner = InterceptedRun.Current.Part<OwnedMemory>();
            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            var block = new Block(KeyOf(address), kind == (int)Allocation.Handle ? 0 : owner._requested, (Allocation)kind);
            (Live[block.Address], owner._hasAllocated) = ((owner, block), true);
        }
    }

    // Every other overload ends in one of these.
    [Detour(Native, "Alloc", IsExact = true)]
    [Detour(Native, "AlignedAlloc")]
    private static void NoteSize(nuint bytes) => InterceptedRun.Current.Part<OwnedMemory>()._requested = bytes;

    [Detour(Native, "AllocZeroed")]
    private static void NoteSize(nuint count, nuint bytes) => NoteSize(count * bytes);

    [Detour(Native, "Realloc")]
    [Detour(Native, "AlignedRealloc")]
    private static void NoteNewSize(nint address, nuint bytes) => NoteSize(bytes);

    [Detour(Marshaller, "AllocHGlobal")]
    private static void NoteGlobalSize(nint bytes) => NoteSize((nuint)bytes);

    [Detour(Marshaller, "ReAllocHGlobal")]
    private static void NoteGlobalSize(nint address, nint bytes) => NoteSize((nuint)bytes);

    // A program's callback may also run outside its run, as when that closes its connections of SQLite.
    [Detour(PatchedFiles.HookType, "Free", IsAlways = true)]
    [Detour(Native, "Free")]
    [Detour(Native, "Realloc")]
    [Detour(Native, "AlignedFree")]
    [Detour(Native, "AlignedRealloc")]
    [Detour(Marshaller, "FreeHGlobal")]
    [Detour(Marshaller, "ReAllocHGlobal")]
    [Detour("System.Runtime.InteropServices.GCHandle", "InternalFree")]
    private static void Remove(nint address)
    {
        if (Live.ContainsKey(KeyOf(address)))
        {
            using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
            Live.TryRemove(KeyOf(address), out _);
        }
    }

    // The lowest bit of a handle tells whether it pins its object.
    private static nint KeyOf(nint address) => address & ~1;

    private static void Free(nint address, Allocation kind)
    {
        switch (kind)
        {
            case Allocation.Memory:
                NativeMemory.Free((void*)address);
                break;
            case Allocation.AlignedMemory:
                NativeMemory.AlignedFree((void*)address);
                break;
            case Allocation.GlobalMemory:
                Marshal.FreeHGlobal(address);
                break;
            default:
                // An empty handle costs a word, and the finalizer of one of .NET's classes can still free it.
                var handle = GCHandle.FromIntPtr(address);
                handle.Target = null;
                break;
        }
    }

    private static bool MayKnow(object?[] roots, Block[] left)
    {
        nint[] starts = Array.ConvertAll(left, static one => one.Address);
        Array.Sort(starts, left);
        bool IsLeft(nint number) => Array.BinarySearch(starts, KeyOf(number)) is var found
            && (found >= 0 || (~found > 0 && left[~found - 1] is var below && (nuint)(number - below.Address) <= below.Bytes));
        return References.From(roots, static value => References.PartsOf(value).Where(MayBeOfTest).Take(ObjectsMax)).Index()
            .Any(one => one.Index == ObjectsMax || NumbersIn(one.Item).Any(IsLeft));
    }

    // The objects of the simulator lead to all that the run has created.
    private static bool MayBeOfTest(object? value) => value is not (null or string or MemberInfo or Assembly or Module or Thread
        or World or Machine or Incarnation or SynchronizationContext or InterceptedRun or SimulatedProcess);

    private static bool MayBeAddress(Type type) =>
        type.IsPointer || type == typeof(nint) || type == typeof(nuint) || type == typeof(long) || type == typeof(ulong);

    private static IEnumerable<nint> NumbersIn(object value)
    {
        static nint NumberOf(object? field) => field is Pointer ? (nint)Pointer.Unbox(field) : Marshalling.NumberOf(field);
        static nint ElementOf(Array array, int index) =>
            Unsafe.Add(ref Unsafe.As<byte, nint>(ref MemoryMarshal.GetArrayDataReference(array)), index);
        return value is Array array
            ? Enumerable.Range(0, MayBeAddress(array.GetType().GetElementType()!) ? array.Length : 0).Select(at => ElementOf(array, at))
            : References.FieldsOf(value.GetType()).Where(static one => MayBeAddress(one.FieldType))
                .Select(one => NumberOf(one.GetValue(value)));
    }

    private readonly record struct Block(nint Address, nuint Bytes, Allocation Kind);
}
