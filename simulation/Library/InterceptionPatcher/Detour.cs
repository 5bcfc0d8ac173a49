using Mono.Cecil;

namespace SimGraph.InterceptionPatcher;

/// <summary>A detour with one of its targets. <c>DetourAttribute</c>, in the simulator, has the rules.</summary>
/// <param name="Method">The detour.</param>
/// <param name="Index">Its position in the table of its assembly.</param>
/// <param name="Attribute">Names the target.</param>
internal sealed record Detour(MethodDefinition Method, int Index, CustomAttribute Attribute)
{
    public const string CoreFile = "System.Private.CoreLib.dll";

    // The code of such a method returns the result of its task, not the task.
    private const MethodImplAttributes RuntimeAsync = (MethodImplAttributes)System.Reflection.MethodImplAttributes.Async;

    public string Type => Target[0];

    public string Name => (string)Attribute.ConstructorArguments[1].Value;

    /// <summary>The assembly that has the target.</summary>
    public string File => Target is [_, var assembly] ? $"{assembly}.dll" : CoreFile;

    public bool Replaces => Attribute.AttributeType.Name == "ReplacesAttribute";

    /// <summary>Whether its result says if it has answered the call.</summary>
    public bool Decides => !Replaces && Method.ReturnType.MetadataType == MetadataType.Boolean;

    public bool HasResult => Decides && Method.Parameters.LastOrDefault()?.Name == "result";

    public ParameterDefinition[] Inputs => [.. Method.Parameters.SkipLast(HasResult ? 1 : 0)];

    /// <summary>The type in which it returns the result of the target; null if it has none.</summary>
    public TypeReference? Result => HasResult ? ((ByReferenceType)Method.Parameters[^1].ParameterType).ElementType
        : Replaces && Method.ReturnType.MetadataType != MetadataType.Void ? Method.ReturnType : null;

    public bool IsAlways => Attribute.Properties.Any(static one => one is { Name: nameof(IsAlways), Argument.Value: true });

    private string[] Target => ((string)Attribute.ConstructorArguments[0].Value).Split(", ");

    private string? Where => Attribute.Properties.Select(static one => one.Argument.Value).OfType<string>().FirstOrDefault();

    private bool IsExact => Attribute.Properties.Any(static one => one is { Name: nameof(IsExact), Argument.Value: true });

    /// <summary>Returns the detours of an assembly, in the order of their table.</summary>
    public static Detour[] In(ModuleDefinition module) =>
    [
        .. module.Types.SelectMany(static type => type.Methods).Where(static method => method.CustomAttributes.Any(IsDetour))
            .SelectMany(static (method, index) => method.CustomAttributes.Where(IsDetour).Select(one => new Detour(method, index, one))),
    ];

    public static IEnumerable<(ParameterDefinition Parameter, TypeReference Type)> ParametersOf(MethodDefinition target)
    {
        IEnumerable<(ParameterDefinition, TypeReference)> declared = target.Parameters.Select(static one => (one, one.ParameterType));
        TypeReference self = target.DeclaringType.IsValueType ? new ByReferenceType(target.DeclaringType) : target.DeclaringType;
        return target.HasThis ? declared.Prepend((target.Body.ThisParameter, self)) : declared;
    }

    public static bool IsBoxed(TypeReference wanted) => wanted.FullName == "System.ValueType";

    /// <summary>Whether the runtime of a core library must have the target.</summary>
    public bool IsRequiredBy(ModuleDefinition core)
    {
        bool isWindows = core.ModuleReferences.Any(static library => library.Name == "kernel32.dll");
        return Where is null || Where == (isWindows ? "Windows" : "Unix");
    }

    public bool Fits(MethodDefinition target) =>
        (target.Name == Name || (Name.EndsWith('|') && target.Name.StartsWith(Name, StringComparison.Ordinal)))
        && CanAnswer(target) && ParametersOf(target).Count() is var count && (IsExact ? Inputs.Length == count : Inputs.Length <= count)
        && (Result is { } result ? Fits(result, target.ReturnType) : !(Decides || Replaces) || target.ReturnType.Name == "Void")
        && Inputs.Zip(ParametersOf(target)).All(static pair => Fits(pair.First.ParameterType, pair.Second.Type));

    public override string ToString() =>
        $"{Index} {Attribute.AttributeType.Name} {File} {Type} {Name} {Where} {IsExact} {IsAlways} {Method.FullName} {HasResult}";

    private bool CanAnswer(MethodDefinition target) => target.HasBody && (Result is null || !target.ImplAttributes.HasFlag(RuntimeAsync));

    private static bool IsDetour(CustomAttribute attribute) => attribute.AttributeType.Name is "DetourAttribute" or "ReplacesAttribute";

    private static bool Fits(TypeReference wanted, TypeReference given) => wanted.FullName == given.FullName || wanted switch
    {
        ByReferenceType reference => Fits(reference.ElementType, (given as ByReferenceType)?.ElementType ?? given),
        { MetadataType: MetadataType.Object } => given is { IsValueType: false, IsByReference: false, IsPointer: false },
        { MetadataType: MetadataType.Int32 } => given is TypeDefinition { IsEnum: true, IsPublic: false },
        { MetadataType: MetadataType.IntPtr } => given.IsPointer,
        _ => IsBoxed(wanted) && given.IsValueType,
    };
}
