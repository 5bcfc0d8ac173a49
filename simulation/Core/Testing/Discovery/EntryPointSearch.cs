using System.Buffers.Binary;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>Finds out from the IL, without running anything, whether a test can reach a <see cref="TestEntryPointAttribute"/>.</summary>
/// <param name="tests">The test assembly. Calls are also followed into the other assemblies that use SimGraph.</param>
internal sealed class EntryPointSearch(Assembly tests)
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Dictionary<short, OperandType> Operands = typeof(OpCodes).GetFields()
        .Select(static field => (OpCode)field.GetValue(null)!).ToDictionary(static code => code.Value, static code => code.OperandType);

    private readonly Dictionary<MethodBase, MethodBase[]> _callees = [];
    private readonly Dictionary<Assembly, bool> _isFollowed = new() { [tests] = true };
    private readonly HashSet<MethodBase> _deadEnds = [];

    private ILookup<string, MethodInfo> Virtuals => field ??= TestMethod.TypesOf(tests).SelectMany(static type => type.GetMethods(Declared))
        .Where(static method => method.IsVirtual).ToLookup(static method => method.Name, StringComparer.Ordinal);

    public bool Reaches(MethodInfo test)
    {
        HashSet<MethodBase> seen = [test];
        var open = new Queue<MethodBase>(seen);
        while (open.TryDequeue(out MethodBase? method))
        {
            if (method.IsDefined(typeof(TestEntryPointAttribute), inherit: false))
            {
                return true;
            }

            if (!_callees.TryGetValue(method, out MethodBase[]? callees))
            {
                _callees[method] = callees = [.. CalleesOf(method).Where(IsFollowed)];
            }

            Array.ForEach([.. callees.Where(callee => !_deadEnds.Contains(callee) && seen.Add(callee))], open.Enqueue);
        }

        _deadEnds.UnionWith(seen);
        return false;
    }

    private static IEnumerable<int> MethodTokensIn(byte[] code)
    {
        for (int at = 0; at < code.Length;)
        {
            OperandType operand = Operands[code[at++] == 0xFE ? (short)(0xFE00 | code[at++]) : code[at - 1]];
            if (operand == OperandType.InlineMethod)
            {
                yield return BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at));
            }

            at += operand switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at))),
                _ => 4,
            };
        }
    }

    /// <summary>Returns the definition of a method, so that generic code has only so many.</summary>
    private static MethodBase? Resolve(MethodBase caller, int token)
    {
        MethodBase? callee = IfLoadable(() => caller.Module.ResolveMethod(
            token, caller.DeclaringType?.GetGenericArguments(), caller.IsGenericMethod ? caller.GetGenericArguments() : null));
        return callee is { DeclaringType.IsArray: false } ? callee.Module.ResolveMethod(callee.MetadataToken) : null;
    }

    // Code that needs a missing assembly cannot run either.
    private static T? IfLoadable<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is IOException or TypeLoadException or MissingMemberException or BadImageFormatException)
        {
            return null;
        }
    }

    private bool IsFollowed(MethodBase method)
    {
        Assembly assembly = method.Module.Assembly;
        if (assembly == typeof(EntryPointSearch).Assembly)
        {
            return method.IsDefined(typeof(TestEntryPointAttribute), inherit: false);
        }

        return _isFollowed.TryGetValue(assembly, out bool known) ? known : _isFollowed[assembly] = assembly.GetReferencedAssemblies().Any(
            static used => used.Name is not (null or "SimGraph.Runtime") && used.Name.StartsWith("SimGraph.", StringComparison.Ordinal));
    }

    private IEnumerable<MethodBase> CalleesOf(MethodBase method)
    {
        byte[] code = IfLoadable(method.GetMethodBody)?.GetILAsByteArray() ?? [];
        IEnumerable<MethodBase> called = MethodTokensIn(code).Select(token => Resolve(method, token)).OfType<MethodBase>();
        IEnumerable<MethodBase> resumed = method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethods(Declared) ?? [];
        IEnumerable<MethodBase> overrides = !method.IsVirtual ? [] : Virtuals[method.Name].Where(
            other => method.DeclaringType!.IsGenericType || other.DeclaringType!.IsAssignableTo(method.DeclaringType));
        return called.Concat(resumed).Concat(overrides);
    }
}
