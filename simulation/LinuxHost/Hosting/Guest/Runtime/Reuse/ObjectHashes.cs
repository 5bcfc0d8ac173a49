// The runtime draws an object's hash code from a generator that depends on the real thread and on everything that it hashed before. Here
// it comes from the seed of the process instead. An object that outlives a process must keep its hash code, because it may be a key in a
// cache. So the hash codes of such objects are independent of the seed, and equal in warm and new processes.

using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Simulation.Choices;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Assigns the hash codes that are based on an object's identity.</summary>
internal static class ObjectHashes
{
    // The runtime's hash codes are positive and have 26 bits.
    private const ulong ValueMax = (1 << 26) - 1;

    private static readonly ConditionalWeakTable<object, Entry> Entries = [];
    private static long s_outsideProcesses;

    /// <param name="subject">Any object.</param>
    /// <param name="process">The calling process; null for the simulator.</param>
    public static int Of(object subject, ProcessCore? process)
    {
        Entry? entry = Entries.TryGetValue(subject, out Entry? known) ? known : Named(subject);
        if (entry is not null && (entry.IsNamed || process is null || entry.User == process.Token))
        {
            return entry.Value;
        }

        // An object from an earlier process also takes a number, as it would in a new process.
        Type type = subject.GetType();
        Entry ofType = Entries.TryGetValue(type, out known) ? known : Named(type)!;
        ulong next = process?.NextHash(ofType.Value, ofType.SeedsInstances ??= EndsWithProcess(type))
            ?? StableHash.Mix((ulong)Interlocked.Increment(ref s_outsideProcesses));
        entry ??= Add(subject, new Entry(next));
        entry.User = process?.Token;
        return entry.Value;
    }

    // The JIT compiler's thread also hashes objects, while it loads an assembly. Waiting for the table's own lock would then be a step of
    // the run, so this spins instead.
    private static Entry Add(object subject, Entry entry)
    {
        while (!Monitor.TryEnter(Entries))
        {
        }

        try
        {
            return Entries.GetOrAdd(subject, entry);
        }
        finally
        {
            Monitor.Exit(Entries);
        }
    }

    // The other types may have instances in static fields that are never reset.
    private static bool EndsWithProcess(Type type) => type == typeof(object)
        || (StaticsRewriter.Applies(type.Assembly.FullName!.Split(',')[0])
            && type.Name is not ("<>c" or ['<', '>', 'c', '_', '_', <= '9', ..]));

    private static Entry? Named(object subject)
    {
        string? name = subject switch
        {
            string text => ReferenceEquals(string.IsInterned(text), text) ? text : null,
            Assembly assembly when IsOfRuntime(subject) => assembly.FullName,
            Module module when IsOfRuntime(subject) => module.ScopeName,
            Type type when IsOfRuntime(subject) => type.ToString(),
            MemberInfo member when IsOfRuntime(subject) => $"{member.DeclaringType}.{member.Name}",
            ParameterInfo parameter when IsOfRuntime(subject) => $"{parameter.Member.Name} {parameter.Name}",
            _ => null,
        };
        return name is null ? null : Add(subject, new Entry(StableHash.Of(name)) { IsNamed = true });
    }

    // Other subclasses, such as builders, may be incomplete.
    private static bool IsOfRuntime(object subject) =>
        subject.GetType().Assembly == typeof(object).Assembly && subject.GetType().Namespace is "System" or "System.Reflection";

    internal sealed class Entry(ulong hash)
    {
        public int Value { get; } = (int)(hash % ValueMax) + 1;

        public bool IsNamed { get; init; }

        /// <summary>For a type: whether the hash codes of its instances depend on the seed.</summary>
        public bool? SeedsInstances { get; set; }

        public object? User { get; set; }
    }
}
