using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>Collects the effects of one method, and omits those that are under a lock or part of a lazy initialization.</summary>
internal sealed class GuardedEffects(MethodBody body)
{
    private const string Threading = "System.Threading";

    private readonly HashSet<(int Offset, MethodEffect Effect)> _effects = [];
    private readonly HashSet<(int Start, int End, string Path)> _ifNull = [];
    private readonly HashSet<(int Start, int End)> _unreached = [];

    public static bool IsOfThreading(MethodReference called) =>
        called.DeclaringType.GetElementType().FullName.StartsWith($"{Threading}.", StringComparison.Ordinal);

    public static bool IsAcquisition(MethodReference called) => BeginsWith(called, "Enter", "TryEnter", "Wait", "Acquire");

    public void Add(Instruction instruction, MethodEffect effect) => _effects.Add((instruction.Offset, effect));

    public void AddTestForNull(Instruction branch, string path, bool isTrueIfNull)
    {
        (int start, int end) = CodeIf(branch, isTrueIfNull);

        // The rest of a method is an initialization only after "if (_text != null) return _text;".
        if (end != int.MaxValue || !HasCallBetween(branch, (Instruction)branch.Operand))
        {
            _ifNull.Add((start, end, path));
        }
    }

    public void AddConstantTest(Instruction branch, bool isTrue) => _unreached.Add(CodeIf(branch, !isTrue));

    public HashSet<MethodEffect> Unguarded()
    {
        ExceptionHandler[] locks = [.. body.ExceptionHandlers.Where(ReleasesLock)];
        if (locks is [] && body.Instructions.Any(TakesLock))
        {
            return [new MethodEffect(EffectKind.Synchronize)];
        }

        List<(int Start, int End)> guarded = [.. locks.Select(static one => (one.TryStart.Offset, EndOf(one)))];

        // A lock that protects no store, as that of a serialization, says nothing about the class.
        bool locksStores = _effects.Any(one => one.Effect.Kind is EffectKind.Store or EffectKind.Change && IsIn(guarded, one.Offset));
        HashSet<MethodEffect> unguarded = locksStores && _effects.Any(static one => one.Effect.Kind == EffectKind.Lock)
            ? [new MethodEffect(EffectKind.Lock)] : [];
        guarded.AddRange(_unreached);
        foreach ((int start, int end, string path) in _ifNull)
        {
            if (_effects.Any(one => one.Offset >= start && one.Offset < end && Fills(one.Effect, path)))
            {
                guarded.Add((start, end));
                unguarded.Add(new MethodEffect(EffectKind.Initialize, path));
            }
        }

        unguarded.UnionWith(
            from one in _effects
            where !IsIn(guarded, one.Offset)
            select one.Effect);
        return unguarded;
    }

    private static bool IsIn(List<(int Start, int End)> ranges, int offset) =>
        ranges.Exists(one => offset >= one.Start && offset < one.End);

    /// <summary>Returns the code that runs only if the branch meets this value. The compiler keeps such code in one piece.</summary>
    private static (int Start, int End) CodeIf(Instruction branch, bool condition)
    {
        var target = (Instruction)branch.Operand;
        bool jumps = condition == (branch.OpCode.Code == Code.Brtrue);
        if (!jumps)
        {
            return (branch.Offset, target.Offset);
        }

        return target.Previous switch
        {
            { OpCode.Code: Code.Ret } => (target.Offset, int.MaxValue),
            { OpCode.Code: Code.Br, Operand: Instruction end } => (target.Offset, end.Offset),
            _ => default,
        };
    }

    private static bool HasCallBetween(Instruction start, Instruction end)
    {
        while (start != end && start is { OpCode.FlowControl: not FlowControl.Call, Next: not null })
        {
            start = start.Next;
        }

        return start != end;
    }

    private static bool Fills(MethodEffect effect, string path) =>
        effect.Path == path && effect.Kind is EffectKind.Store or EffectKind.Change or EffectKind.Initialize;

    private static int EndOf(ExceptionHandler handler) => handler.HandlerEnd?.Offset ?? int.MaxValue;

    private static bool TakesLock(Instruction call) =>
        call.Operand is MethodReference { DeclaringType.Namespace: Threading } called && IsAcquisition(called);

    private static bool LeavesLock(Instruction call) => call.Operand is MethodReference { DeclaringType: var owner } called
        && (owner.FullName == $"{Threading}.Lock/Scope" || (owner.Namespace == Threading && BeginsWith(called, "Exit", "Release")));

    private static bool BeginsWith(MethodReference called, params string[] prefixes) =>
        Array.Exists(prefixes, prefix => called.Name.StartsWith(prefix, StringComparison.Ordinal));

    private bool ReleasesLock(ExceptionHandler handler) => handler.HandlerType == ExceptionHandlerType.Finally
        && body.Instructions.Where(one => one.Offset >= handler.HandlerStart.Offset && one.Offset < EndOf(handler)).Any(LeavesLock);
}
