// Interlocked operations and the methods of structs receive only an address, which changes when the collector moves the object. The
// thread has taken that address shortly before, so its object is among the last ones into which the thread has taken any address.

using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Finds the object and the offset to which an address of one thread refers.</summary>
internal sealed unsafe class AddressOwners
{
    private const int Capacity = 16;
    private const int StaticBytesMax = 256;
    private const ushort HasElements = 0x8000;

    // The most recent first.
    private readonly object?[] _objects = new object?[Capacity];
    private readonly nint[] _statics = new nint[Capacity];
    private int _nextStatic;

    public static nint OffsetOf(object? owner, ref byte address) =>
        owner is null ? (nint)Unsafe.AsPointer(ref address) : Unsafe.ByteOffset(ref DataOf(owner), ref address);

    public static nint OffsetOf(Array array, nint index) => index * TableOf(array)->ElementBytes;

    public void Add(object owner)
    {
        if (_objects[0] == owner)
        {
            return;
        }

        object? moved = owner;
        for (int i = 0; i < Capacity && moved is not null; i++)
        {
            (_objects[i], moved) = (moved, _objects[i] == owner ? null : _objects[i]);
        }
    }

    public void AddStatic(ref byte address) => _statics[_nextStatic = (_nextStatic + 1) % Capacity] = OffsetOf(null, ref address);

    /// <summary>Returns false for the stack, native memory, and an object that is not remembered. A static field has no owner.</summary>
    public bool TryFind(ref byte address, out object? owner)
    {
        for (int i = 0; i < Capacity && (owner = _objects[i]) is not null; i++)
        {
            nint bytes = AsArray(owner) is { } array ? OffsetOf(array, array.Length) : TableOf(owner)->BaseBytes - (2 * sizeof(nint));
            if ((nuint)OffsetOf(owner, ref address) < (nuint)bytes)
            {
                return true;
            }
        }

        owner = null;
        nint absolute = OffsetOf(null, ref address);
        foreach (nint start in _statics)
        {
            if ((nuint)(absolute - start) < StaticBytesMax)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Keeps no object alive until the returned action is called.</summary>
    public Action Weaken()
    {
        GCHandle[] handles = Array.ConvertAll(_objects, static owner => GCHandle.Alloc(owner, GCHandleType.Weak));
        Array.Clear(_objects);
        return () =>
        {
            handles.Select(static handle => handle.Target).OfType<object>().ToArray().CopyTo(_objects, 0);
            Array.ForEach(handles, static handle => handle.Free());
        };
    }

    public void Clear()
    {
        Array.Clear(_objects);
        Array.Clear(_statics);
    }

    // A failing cast visits all base classes.
    private static Array? AsArray(object owner) => (TableOf(owner)->Flags & HasElements) == 0 ? null : owner as Array;

    private static ref byte DataOf(object owner) =>
        ref AsArray(owner) is { } array ? ref MemoryMarshal.GetArrayDataReference(array) : ref Unsafe.As<StrongBox<byte>>(owner).Value;

    private static MethodTable* TableOf(object owner) =>
        (MethodTable*)Unsafe.Add(ref Unsafe.As<byte, nint>(ref Unsafe.As<StrongBox<byte>>(owner).Value), -1);

    /// <summary>The start of the runtime's description of a type. The size includes two words before the fields.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct MethodTable(ushort ElementBytes, ushort Flags, int BaseBytes);
}
