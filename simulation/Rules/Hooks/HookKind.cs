namespace SimGraph.Rules.Hooks;

/// <summary>What a <see cref="LibraryHook"/> does with its member, and therefore what that member must be.</summary>
internal enum HookKind
{
    /// <summary>The type itself is recognized or created.</summary>
    Type,

    /// <summary>Code is inserted into a method with a body, which the type itself declares.</summary>
    Rewritten,

    /// <summary>A method or a local function of the type itself is recognized in stacks.</summary>
    Frame,

    /// <summary>A method is called. It may be inherited.</summary>
    Called,

    /// <summary>A field or a property is read or set. It may be inherited.</summary>
    Value,

    /// <summary>The code has a string, such as the name of a diagnostic event or of a setting.</summary>
    Text,
}
