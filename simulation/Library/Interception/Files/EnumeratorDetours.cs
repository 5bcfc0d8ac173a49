// A FileSystemEnumerator shows its entries as a ref struct, which only .NET can fill. So it keeps its code, and gets the entries here. Its
// finalizer closes its native handle outside the run, so that handle is a real one, of the root folder, from which nothing is read.

using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Lists the folders of a machine's disk for <c>FileSystemEnumerable</c>, on Unix.</summary>
internal static class EnumeratorDetours
{
    private const string Enumerator = "System.IO.Enumeration.FileSystemEnumerator`1", Calls = "Interop+Sys, System.Private.CoreLib";

    private static Listings Open => InterceptedRun.Current.Part<Listings>();

    [Replaces("Interop/Sys", "OpenDir", Where = "Unix")]
    private static nint OpenFolder(string path)
    {
        if (PathCalls.OpenFolder(path, out string place) is var error and not 0)
        {
            UnixDetours.Fail(error);
            return 0;
        }

        nint handle = InterceptedRun.Really(static () => OpenDir(null, "/"));
        Open[handle] = new Listing(place);
        return handle;
    }

    [Detour("Interop/Sys", "CloseDir", Where = "Unix")]
    private static bool CloseFolder(nint handle, out int result)
    {
        bool isOwn = Open.Remove(handle);
        result = isOwn ? InterceptedRun.Really(() => CloseDir(null, handle)) : 0;
        return isOwn;
    }

    [Detour(Enumerator, "FindNextEntry", IsExact = true)]
    private static bool FindNext(object enumerator)
    {
        if (RuntimeMembers.Read(enumerator, "_directoryHandle") is not nint handle || !Open.TryGetValue(handle, out Listing? listing))
        {
            return false;
        }

        FieldInfo field = RuntimeMembers.Field(enumerator.GetType(), "_entry");
        if (listing.Next(field.FieldType) is { } entry)
        {
            field.SetValue(enumerator, entry);
        }
        else
        {
            RuntimeMembers.Method(field.DeclaringType!, "DirectoryFinished").CreateDelegate<Action>(enumerator)();
        }

        return true;
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern nint OpenDir([UnsafeAccessorType(Calls)] object? type, string path);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    private static extern int CloseDir([UnsafeAccessorType(Calls)] object? type, nint handle);

    private sealed class Listings : Dictionary<nint, Listing>;

    private sealed class Listing(string place)
    {
        private const int NameBytesMax = 1024, TypeShift = 12;

        private readonly byte[] _name = GC.AllocateArray<byte>(NameBytesMax, pinned: true);
        private Queue<(string Name, int Type)>? _rest;

        /// <summary>Returns the next entry in the type that .NET has for a <c>dirent</c>; null at the end.</summary>
        public object? Next(Type type)
        {
            if (!(_rest ??= new(PathCalls.ReadFolder(place))).TryDequeue(out (string Name, int Type) next))
            {
                return null;
            }

            object entry = RuntimeHelpers.GetUninitializedObject(type);
            RuntimeMembers.Field(type, "NameLength").SetValue(entry, Encoding.UTF8.GetBytes($"{next.Name}\0", _name) - 1);
            RuntimeMembers.Field(type, "Name").SetValue(entry, Marshal.UnsafeAddrOfPinnedArrayElement(_name, 0));
            FieldInfo kind = RuntimeMembers.Field(type, "InodeType");
            kind.SetValue(entry, Enum.ToObject(kind.FieldType, next.Type >> TypeShift));
            return entry;
        }
    }
}
