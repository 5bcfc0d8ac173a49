using System.Reflection;
using System.Runtime;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace SimGraph.HostedPrograms;

/// <summary>Prints what a program can notice of the garbage collector, and of the rewriting of its code.</summary>
internal static class Garbage
{
    private static readonly List<int> Finalized = [];
    private static object? s_survivor;

    public static void Print()
    {
        Func<bool>[] references = Abandon();
        AllocateUntilCollected();
        Report("allocated");
        GC.Collect();
        s_survivor = null;
        AllocateUntilCollected();
        Report("collected");

        const BindingFlags All = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic;
        IEnumerable<string> members = typeof(Listed).GetMembers(All).Where(static member => member is not ConstructorInfo)
            .Select(static member => member is FieldInfo { IsInitOnly: true } ? $"readonly {member.Name}" : member.Name);
        Console.WriteLine($"members: {string.Join(", ", members)}");

        void Report(string when)
        {
            GC.WaitForPendingFinalizers();
            string alive = string.Concat(references.Select(static isAlive => isAlive() ? 1 : 0));
            Console.WriteLine($"{when}: alive {alive}, finalized [{string.Join(' ', Finalized)}]");
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static Func<bool>[] Abandon()
    {
        var plain = new WeakReference(new Mortal(1));
        var typed = new WeakReference<Mortal?>(null);
        typed.SetTarget(new Mortal(2));
        var handle = GCHandle.Alloc(new Mortal(3), GCHandleType.Weak);
        var dependent = new DependentHandle(new object(), null);
        var table = new ConditionalWeakTable<object, string> { { new object(), "value" } };
        var survivor = new WeakReference(s_survivor = new byte[100_000]);
        _ = new Mortal(4) { Held = plain.Target };
        return
        [
            () => plain.IsAlive, () => typed.TryGetTarget(out _), () => handle.Target is not null, () => dependent.Target is not null,
            () => table.Any(), () => survivor.IsAlive,
        ];
    }

    private static void AllocateUntilCollected()
    {
        for (int before = GC.CollectionCount(GC.MaxGeneration); GC.CollectionCount(GC.MaxGeneration) == before;)
        {
            GC.KeepAlive(new byte[1 << 20]);
        }
    }

    private sealed class Mortal(int number)
    {
        ~Mortal() => Finalized.Add(number);

        public object? Held { get; init; }
    }

    private static class Listed
    {
        public static readonly object Value = new();
    }
}
