// The search follows the model's calls into all assemblies except the framework and strong-named packages. It does not see their static
// fields and threads, or what is reached by reflection. Every pass says so, and names the packages that the model calls. An object of such
// a package in a field is watched if the model reads data from it, as from a cache; a pass names the others, such as a logger.

using System.CodeDom.Compiler;
using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace SimGraph.Simulation.States;

/// <summary>
/// The data outside the states that a model can reach, as it was before the search: the model's own fields, and the static fields of its
/// code. Use it on the thread of the search, because a static field may have a value for each thread.
/// </summary>
internal sealed class ModelSurroundings
{
    private readonly List<(FieldInfo Field, ValueDigest Digest)> _watched = [];
    private readonly Dictionary<Type, bool> _isRead = [];

    public ModelSurroundings(object model)
    {
        Model = model;
        Code = new ModelCode(model.GetType());
        Code.Add(model.GetType());
        FieldInfo[] ofModel = ValueShape.FieldsOf(ValueShape.LevelsOf(model.GetType()).Where(level => Code.IsOwn(level.Assembly)));
        Array.ForEach(ofModel, AddCodeIn);
        Code.Complete();

        // The objects and delegates in a field bring further code, and that further fields.
        for (int known = 0; known < Code.StaticFields.Count; known++)
        {
            AddCodeIn(Code.StaticFields[known]);
            Code.Complete();
        }

        // Only the whole code shows from which objects of libraries it reads.
        _isRead.Clear();
        Array.ForEach([.. ofModel, .. Code.StaticFields], Watch);
    }

    public object Model { get; }

    public ModelCode Code { get; }

    /// <summary>The number of values that <see cref="Verify"/> reads.</summary>
    public long Size { get; private set; }

    /// <summary>Why the search is no pass; null if all data of the model can be watched.</summary>
    public string? Obstacle { get; private set; }

    /// <summary>Lines for the report of a pass, about the objects of libraries that are not watched.</summary>
    public List<string> Gaps { get; } = [];

    /// <exception cref="ImpureStepException">A field has changed.</exception>
    public void Verify()
    {
        foreach ((FieldInfo field, ValueDigest digest) in _watched)
        {
            if (new OutsideHasher(this).Hash(field.GetValue(Model)) != digest)
            {
                throw new ImpureStepException(
                    $"{NameOf(field)} has changed during the search, and all executions share it. Keep all that changes in the state, "
                        + "also the history that an invariant needs. Fill a cache before the search.");
            }
        }
    }

    private static string NameOf(FieldInfo field) => $"the field {ValueShape.NameOf(field)} of {field.DeclaringType!.Name}";

    /// <summary>The static fields that the compiler or a source generator makes are constants and caches.</summary>
    private static bool IsGenerated(FieldInfo field) => field is { IsStatic: true, DeclaringType: { } owner }
        && (owner.IsDefined(typeof(CompilerGeneratedAttribute)) || owner.IsDefined(typeof(GeneratedCodeAttribute))
            || field.IsDefined(typeof(GeneratedCodeAttribute)));

    /// <summary>A log takes data, and gives back at most a flag or a further service. A cache or a store gives back data.</summary>
    private static bool GivesData(MethodInfo method) => Array.Exists(method.GetParameters(), static parameter => parameter.IsOut)
        || (method.ReturnType is var result && result != typeof(void) && result != typeof(bool)
            && (!result.IsInterface || result.IsAssignableTo(typeof(IEnumerable))));

    private static Type? ReceiverOf(MethodInfo method) => !method.IsStatic ? method.DeclaringType
        : method.IsDefined(typeof(ExtensionAttribute)) ? method.GetParameters()[0].ParameterType : null;

    /// <summary>Whether the code can get data from an object of a library.</summary>
    private bool IsRead(Type type) => _isRead.TryGetValue(type, out bool known) ? known : _isRead[type] = Code.Calls(
        callee => callee is MethodInfo method && GivesData(method)
            && ReceiverOf(method) is { } receiver && receiver != typeof(object) && type.IsAssignableTo(receiver));

    private void AddCodeIn(FieldInfo field) => TryHash(field, new OutsideHasher(this) { AddsCode = true });

    private void Watch(FieldInfo field)
    {
        bool isConstant = field.IsInitOnly && (field.FieldType.IsPrimitive || field.FieldType.IsEnum || field.FieldType == typeof(string));
        var hasher = new OutsideHasher(this);
        if (TryHash(field, hasher) is { } digest && !isConstant)
        {
            _watched.Add((field, digest));
            Size += hasher.Size;
            if (hasher.Skipped is { } skipped)
            {
                Gaps.Add($"Not covered: changes inside the {skipped} in {NameOf(field)}.");
            }
        }
    }

    private ValueDigest? TryHash(FieldInfo field, OutsideHasher hasher)
    {
        try
        {
            return field.DeclaringType!.ContainsGenericParameters || IsGenerated(field) ? null : hasher.Hash(field.GetValue(Model));
        }
        catch (UsageException)
        {
            Obstacle ??= $"changes of {NameOf(field)} cannot be noticed, because "
                + (hasher.Skipped is { } part ? $"the content of its {part} is out of reach" : "it is too large");
            return null;
        }
        catch (Exception failure) when (failure is TargetInvocationException or TypeInitializationException)
        {
            // A step that uses the field fails in the same way.
            return null;
        }
    }

    /// <summary>Skips the services of libraries, such as the output of a test, whose changes cannot reach the model.</summary>
    private sealed class OutsideHasher(ModelSurroundings surroundings) : ValueHasher(isMutable: true)
    {
        /// <summary>The outermost object of a library within which the hasher is.</summary>
        private object? _library;

        public bool AddsCode { get; init; }

        /// <summary>The name of the last type whose content is not in the digest.</summary>
        public string? Skipped { get; private set; }

        public override ValueDigest Hash(object? value)
        {
            if (value is null)
            {
                return base.Hash(value);
            }

            (Type type, ValueShape shape) = (value.GetType(), ValueShape.Of(value));
            if (AddsCode)
            {
                surroundings.Code.Add(value as MethodInfo ?? (MemberInfo)type);
                AddConstant(value);
            }

#pragma warning disable RS0030 // Only names the types.
            if (shape.Generic == typeof(Lazy<>) || shape.Generic == typeof(AsyncLocal<>) || shape.Generic == typeof(ThreadLocal<>))
#pragma warning restore RS0030
            {
                return Hash(type.GetProperty(nameof(Lazy<>.Value))!.GetValue(value));
            }

            bool isData = shape.Kind != ValueKind.Fields || shape.Fields is [] || value is IEnumerable or Delegate;
            if (isData || surroundings.Code.IsOwn(type.Assembly))
            {
                return base.Hash(value);
            }

            return value is CancellationToken or JsonSerializerOptions ? default : HashOfLibrary(value, type);
        }

        protected override ValueDigest HashIncomparable(object value)
        {
            Skipped = ValueShape.Of(_library ?? value).Name;
            return _library is null ? base.HashIncomparable(value) : default;
        }

        private ValueDigest HashOfLibrary(object value, Type type)
        {
            object? outer = _library;
            bool isInData = outer is not null && !ValueShape.IsOfFramework(outer.GetType());
            if (!isInData && !ValueShape.IsOfFramework(type) && !surroundings.IsRead(type))
            {
                Skipped = ValueShape.Of(value).Name;
                return default;
            }

            // A tuple or a pair only groups the data of its owner.
            _library = isInData || type.IsValueType ? outer : value;
            ValueDigest digest = base.Hash(value);
            _library = outer;
            return digest;
        }
    }
}
