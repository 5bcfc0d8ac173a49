using System.Reflection;

namespace SimGraph.Simulation.States;

/// <summary>A user's protocol or state space, without its type arguments.</summary>
internal abstract class UserModel
{
    public static bool IsModel(Type type) => DefinitionOf(type) is not null;

    /// <summary>Wraps an object whose type <see cref="IsModel"/>.</summary>
    /// <param name="model">The protocol or the state space.</param>
    /// <param name="bounds">Replaces bounds of a protocol.</param>
    public static UserModel Of(object model, ProtocolBounds bounds)
    {
        Type definition = DefinitionOf(model.GetType())!;
        MethodInfo create = typeof(UserModel).GetMethod(definition.IsInterface ? nameof(OfSpace) : nameof(OfProtocol))!;
        return (UserModel)create.MakeGenericMethod(definition.GenericTypeArguments)
            .Invoke(null, BindingFlags.DoNotWrapExceptions, binder: null, [model, bounds], culture: null)!;
    }

    public static UserModel OfProtocol<TState, TMessage>(Protocol<TState, TMessage> protocol, ProtocolBounds bounds)
    {
        bounds = new(bounds.Timeouts ?? protocol.Timeouts, bounds.Crashes ?? protocol.Crashes, bounds.Duplicates ?? protocol.Duplicates);
        return new UserModel<int[], ProtocolStep>(
            protocol, guard => new ProtocolSpace<TState, TMessage>(protocol, guard.IsReplay ? null : bounds, guard));
    }

    public static UserModel OfSpace<TState, TStep>(IStateSpace<TState, TStep> space, ProtocolBounds bounds) =>
        bounds == new ProtocolBounds()
            ? new UserModel<GuardedState<TState>, TStep>(space, guard => new GuardedSpace<TState, TStep>(space, guard))
            : throw new UsageException("an IStateSpace has its own bounds; --timeouts, --crashes and --duplicates apply to a Protocol");

    /// <summary>Visits every state. A cancellation counts as the end of the time.</summary>
    /// <exception cref="UsageException">The model cannot be searched.</exception>
    public abstract ModelVerdict Search(StateSearchOptions options, CancellationToken cancellation);

    /// <summary>Takes the steps of a script, and checks each state.</summary>
    /// <exception cref="UsageException">The model cannot be searched.</exception>
    public abstract ModelVerdict Replay(StateScript script, CancellationToken cancellation);

    private static Type? DefinitionOf(Type? type) => type is null ? null
        : IsInstanceOf(type, typeof(Protocol<,>)) ? type
        : DefinitionOf(type.BaseType) ?? Array.Find(type.GetInterfaces(), static face => IsInstanceOf(face, typeof(IStateSpace<,>)));

    private static bool IsInstanceOf(Type type, Type generic) => type.IsGenericType && type.GetGenericTypeDefinition() == generic;
}
