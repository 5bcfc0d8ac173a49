using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Reflection;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using SimGraph.Simulation.Interception.Sockets;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Files;

/// <summary>Refuses a write to a buffer in front of a real file, socket or pipe. It makes no native call, but gets there later.</summary>
internal static class BufferDetours
{
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly Type[] Carriers = [typeof(Stream), typeof(TextWriter), typeof(Socket), typeof(SafeHandle)];
    private static readonly ConcurrentDictionary<Type, FieldInfo[]> Fields = new();

    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces(PatchedFiles.HookType, "Write")]
    private static void Write(object wrapper)
    {
        List<object> reached = Run.Part<Reached>();
        reached.Clear();
        reached.Add(wrapper);
        for (int next = 0; next < reached.Count; next++)
        {
            object outer = reached[next];
            foreach (FieldInfo field in Fields.GetOrAdd(outer.GetType(), FieldsOf))
            {
                object? inner = field.GetValue(outer);
                if (inner is SafeHandle or Socket)
                {
                    Check(outer as Stream, inner as SafeHandle ?? ((Socket)inner).SafeHandle);
                }
                else if (inner is not null && !CollectionsMarshal.AsSpan(reached).Contains(inner, ReferenceEqualityComparer.Instance))
                {
                    reached.Add(inner);
                }
            }
        }
    }

    private static void Check(Stream? stream, SafeHandle handle)
    {
        if (handle.IsClosed || stream?.GetType().Assembly == typeof(Console).Assembly)
        {
            return;
        }

        // Other handles, such as those of TLS, stand for memory.
        switch (handle)
        {
            case SafeMemoryMappedViewHandle view when stream is { CanWrite: true }:
                ViewDetours.Change(view);
                break;
            case SafeFileHandle file when !InterceptedRun.IsSimulated(file) && stream is { CanWrite: true }:
                FileDetours.Changed(file);
                break;
            case SafeSocketHandle socket when !InterceptedRun.IsSimulated(socket) && stream is { CanWrite: true }:
                SimulatedSocket.Of(socket);
                break;
            case SafePipeHandle when !InterceptedRun.IsSimulated(handle) && stream is { CanWrite: true }:
                throw Run.Refuse("writes to a pipe that was opened outside the run");
        }
    }

    private static FieldInfo[] FieldsOf(Type? type) => type is null ? []
        : [.. type.GetFields(Declared).Where(static one => Carriers.Any(one.FieldType.IsAssignableTo)), .. FieldsOf(type.BaseType)];

    /// <summary>The streams already visited for one write, because wrappers may form a cycle.</summary>
    private sealed class Reached : List<object>;
}
