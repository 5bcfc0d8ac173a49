namespace SimGraph.Rules.Endpoints;

/// <summary>The type of an input.</summary>
internal enum InputKind
{
    /// <summary>A type with its own converter, such as a strongly typed ID.</summary>
    Unknown,
    Text,
    Integer,
    Decimal,
    Guid,
    Date,
    DateTime,
    Time,

    /// <summary>An enum or a Boolean, whose values are its <see cref="RouteInput.Examples"/>.</summary>
    Choice,
    File,
    Object,

    /// <summary>Its only child describes the items.</summary>
    List,

    /// <summary>A JSON Patch that replaces the members which its children describe.</summary>
    Patch,
}
