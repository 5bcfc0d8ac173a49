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

    public ModelSurroundings(object model)
    {
        Model = model;
        Code = new ModelCode(model.GetType());
        Code.Add(model.GetType());
        Array.ForEach(ValueShape.FieldsOf(ValueShape.LevelsOf(model.GetType()).Where(level => Code.IsOwn(level.Assembly))), Watch);
        Code.Complete();

        // The objects and delegates in a field bring further code, and that further fields.
        for (int known = 0; known < Code.StaticFields.Count; known++)
        {
            Watch(Code.StaticFields[known]);
            Code.Complete();
        }
    }

    public object Model { get; }

    public ModelCode Code { get; }

    /// <summary>The number of values that <see cref="Verify"/> reads.</summary>
    public long Size { get; private set; }

    /// <summary>Lines for a report, about what cannot be watched.</summary>
    public List<string> Gaps { get; } = [];

    /// <exception cref="ImpureStepException">A field has changed.</exception>
    public void Verify()
    {
        foreach ((FieldInfo field, ValueDigest digest) in _watched)
        {
            if (new OutsideHasher(Code, isFirst: false).Hash(field.GetValue(Model)) != digest)
            {
                throw new ImpureStepException(
                    $"{NameOf(field)} has changed during the search, and all executions share it. Keep all that changes in the state, "
                        + "also the history that an invariant needs. Fill a cache before the search.");
            }
        }
    }

    private static string NameOf(FieldInfo field) => $"the field {ValueShape.NameOf(field)} of {field.DeclaringType!.Name}";

    private void Watch(FieldInfo field)
    {
        // The static fields of the compiler's classes are constants, and caches of delegates.
        Type owner = field.DeclaringType!;
        if (owner.ContainsGenericParameters || (field.IsStatic && owner.IsDefined(typeof(CompilerGeneratedAttribute))))
        {
            return;
        }

        try
        {
            var hasher = new OutsideHasher(Code, isFirst: true);
            ValueDigest digest = hasher.Hash(field.GetValue(Model));
            if (!field.IsInitOnly || !(field.FieldType.IsPrimitive || field.FieldType.IsEnum || field.FieldType == typeof(string)))
            {
                _watched.Add((field, digest));
                Size += hasher.Size;
            }
        }
        catch (UsageException)
        {
            Gaps.Add($"Not covered: changes of {NameOf(field)}, which is too large to watch.");
        }
        catch (Exception failure) when (failure is TargetInvocationException or TypeInitializationException)
        {
            // A step that uses the field fails in the same way.
        }
    }

    /// <summary>Skips the services of libraries, such as the output of a test, whose changes are not the model's.</summary>
    private sealed class OutsideHasher(ModelCode code, bool isFirst) : ValueHasher(tracksSharing: true)
    {
        public override ValueDigest Hash(object? value)
        {
            if (value is null)
            {
                return base.Hash(value);
            }

            var shape = ValueShape.Of(value);
            if (isFirst)
            {
                code.Add(value as MethodInfo ?? (MemberInfo)value.GetType());
                if (shape.Kind == ValueKind.Token)
                {
                    AddConstant(value);
                }
            }

#pragma warning disable RS0030 // Only names the types.
            if (shape.Generic == typeof(Lazy<>) || shape.Generic == typeof(AsyncLocal<>) || shape.Generic == typeof(ThreadLocal<>))
#pragma warning restore RS0030
            {
                return Hash(value.GetType().GetProperty(nameof(Lazy<>.Value))!.GetValue(value));
            }

            bool isData = shape.Kind != ValueKind.Fields || value is IEnumerable || code.IsOwn(value.GetType().Assembly)
                || (ValueShape.IsOfFramework(value.GetType()) && value is not (CancellationToken or JsonSerializerOptions));
            return isData ? base.Hash(value) : default;
        }

        protected override ValueDigest HashIncomparable(object value) => default;
    }
}
