// The part of subset-font that the build uses; the package has no types of its own.
declare module "subset-font" {
  interface Options {
    targetFormat: "woff2" | "sfnt";
    variationAxes: Record<string, number | { min: number; max: number }>;
    keepFeatures?: string[];
    noHinting?: boolean;
  }
  export default function subsetFont(
    font: Buffer,
    characters: string,
    options: Options,
  ): Promise<Buffer>;
}
