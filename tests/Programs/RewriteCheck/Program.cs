// Run by the build before Coyote rewrites (properties/CoyoteRewrite.targets).

using SimGraph.RewriteCheck;

return RewriteCheckProgram.Run(args, Console.Out);
