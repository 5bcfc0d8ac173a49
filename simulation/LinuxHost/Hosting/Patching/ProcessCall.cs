namespace SimGraph.Hosting.Patching;

/// <summary>The calls that <see cref="ProcessStubs"/> and <see cref="ActivityStubs"/> insert, and their arguments.</summary>
internal enum ProcessCall
{
    /// <summary>Instead of reading an environment variable: its name.</summary>
    GetVariable,

    /// <summary>Instead of setting an environment variable: its name and value.</summary>
    SetVariable,

    /// <summary>Instead of listing the environment variables.</summary>
    GetVariables,

    /// <summary>Instead of listing the loaded assemblies.</summary>
    GetAssemblies,

    /// <summary>Instead of loading an assembly from a file: the load context and the path.</summary>
    LoadPath,

    /// <summary>Instead of loading an assembly from memory: the load context, the code and the symbols.</summary>
    LoadBytes,

    /// <summary>Instead of raising <see cref="AppDomain.AssemblyLoad"/>.</summary>
    RaiseLoad,

    /// <summary>Before a load by name that has no load context: the name, and the requesting or else the calling assembly.</summary>
    ChooseContext,

    /// <summary>After a load by name: the result and the requesting assembly.</summary>
    Loaded,

    /// <summary>After a dynamic assembly is defined: its builder.</summary>
    Defined,

    /// <summary>After the method <c>Load</c> of a load context: the result, the context and the name.</summary>
    Resolved,

    /// <summary>After the location of an assembly is read: the result and the assembly.</summary>
    Location,

    /// <summary>After the references of an assembly are listed: the result and the assembly.</summary>
    References,

    /// <summary>After the URI of an assembly is read: the result and the assembly.</summary>
    CodeBase,

    /// <summary>After the path of a module is read: the result and the module.</summary>
    ModulePath,

    /// <summary>Before a native library is loaded by its path, which the result replaces.</summary>
    LibraryPath,

    /// <summary>Receives a path that the runtime's native code will read, and returns the real one.</summary>
    RealPath,

    /// <summary>Receives a path before the framework removes each ".." from it, and returns the path to use.</summary>
    FullPath,

    /// <summary>Receives the source path of a stack frame, and returns the one to show.</summary>
    SourceFile,

    /// <summary>After an activity has ended: its source and the activity.</summary>
    StopActivity,

    /// <summary>Before <c>StartActivity</c> returns null: the source and the name.</summary>
    SkipActivity,
}
